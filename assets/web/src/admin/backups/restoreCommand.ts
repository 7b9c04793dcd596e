// The commands that restore from a destination, and the recovery key's file that holds them.
import { backups } from '#messages';

export interface Bucket {
  endpoint: string;
  region: string;
  bucket: string;
  prefix: string;
  ca_certificate?: string | null;
}

// A folder's path, or a bucket.
export type Place = string | Bucket;

const DATA = '/var/lib/greenroom';
const KEYS = ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'];
export const KEY_FILE = 'greenroom-recovery-key.txt';

const quoted = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

export function locationOf(place: Place): string {
  if (typeof place === 'string') return place.trim();
  const folders = place.prefix.trim().split('/');
  const kept = folders.filter((folder) => !['', '.', '..'].includes(folder));
  return `s3://${[place.bucket.trim(), ...kept].join('/')}`;
}

export function restoreCommand(place: Place, identity = KEY_FILE): string {
  const words = ['greenroom', 'backup', 'restore', locationOf(place)];
  if (typeof place !== 'string') {
    words.push('--s3-endpoint', place.endpoint.trim());
    if (place.region.trim()) words.push('--s3-region', place.region.trim());
  }
  return [...words, '--identity', identity].map(quoted).join(' ');
}

// Everything but the key is a comment, so that `age` reads the file too.
export function keyFile(
  key: { recipient: string; identity: string },
  place: Place,
  host: string,
): string {
  const s = backups.key;
  const isBucket = typeof place !== 'string';
  const location = locationOf(place);
  const endpoint = isBucket ? place.endpoint.trim() : '';
  const credentials = isBucket ? [`export ${KEYS.map((name) => `${name}=...`).join(' ')}`] : [];
  const asService = `sudo ${isBucket ? `--preserve-env=${KEYS.join(',')} ` : ''}-u greenroom`;
  const indented = (commands: string[]): string[] => commands.map((line) => `  ${line}`);
  const certificate = isBucket ? (place.ca_certificate ?? '').trim() : '';
  const comments = [
    s.header({ host }),
    endpoint ? s.locationAt({ location, endpoint }) : s.location({ location }),
    '',
    s.howToRestore({ isBucket }),
    ...indented([...credentials, restoreCommand(place)]),
    '',
    s.howWithPackage,
    ...indented([
      ...credentials,
      "sudo systemctl stop 'greenroom*'",
      `sudo mv ${DATA} ${DATA}.before`,
      `sudo install -d -m 700 -o greenroom -g greenroom ${DATA}`,
      `${asService} ${restoreCommand(place, '-')} < ${KEY_FILE}`,
      'sudo systemctl start greenroom',
    ]),
    '',
    ...(certificate ? [s.certificate, certificate, ''] : []),
    `public key: ${key.recipient}`,
  ];
  const lines = comments.flatMap((comment) => comment.split(/\r?\n/));
  return `${lines.map((line) => `# ${line}`.trimEnd()).join('\n')}\n${key.identity}\n`;
}

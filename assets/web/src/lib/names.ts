// Labels for the server's identifiers, including those that are newer than this page.

// The message with this key, where the key is any string.
export function lookUp<Message>(
  messages: Readonly<Record<string, Message>>,
  key: string,
): Message | undefined {
  return Object.hasOwn(messages, key) ? messages[key] : undefined;
}

// An identifier in words: `time_zone` becomes "Time zone".
export function plain(name: string): string {
  const words = name.replace(/[._-]+/g, ' ').trim();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

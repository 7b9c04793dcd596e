// A call whose server answered, but got no packet from this browser, and the likely cause.
import { callNetwork as s } from '#messages';

const LOOPBACK = /^(127\.|\[::1\]|localhost(:|$))/;
// RFC 1918, carrier-grade NAT and IPv6 unique local addresses.
const PRIVATE =
  /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|\[f[cd])/;

export class Unreachable extends Error {
  readonly addresses: string[];

  constructor(addresses: string[]) {
    super('unreachable');
    this.addresses = addresses;
  }

  // `host` is the one that the page was loaded from.
  explain(host: string): string {
    const { addresses } = this;
    if (addresses.every((address) => LOOPBACK.test(address))) {
      return LOOPBACK.test(host) ? s.loopbackRefused : s.localOnly;
    }
    const isPrivate = (address: string): boolean => PRIVATE.test(address) || LOOPBACK.test(address);
    // The page came from one of them, so this browser is inside that network.
    const isInside = addresses.some((address) => address.startsWith(`${host}:`));
    const explain = addresses.every(isPrivate) && !isInside ? s.privateOnly : s.unreachable;
    return explain({ addresses });
  }
}

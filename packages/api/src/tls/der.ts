/**
 * Encodes the few ASN.1 values of the cluster's certificates in DER (ITU-T X.690). Nothing is parsed here.
 *
 * An X.509 library takes over 200 ms to load, which would delay every start of the manager.
 */

/** Returns a value with the identifier octet `tag`. Strings are encoded as UTF-8. The content must be below 64 KiB. */
function der(tag: number, ...parts: readonly (Uint8Array | string)[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const { length } = content;
  const lengthOctets = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...lengthOctets), content]);
}

export const TRUE = der(0x01, Buffer.of(0xff));
/** `octets` is the shortest two's complement form. */
export const integer = (...octets: number[]): Buffer => der(0x02, Buffer.from(octets));
export const bitString = (bits: Uint8Array, unusedBits = 0): Buffer => der(0x03, Buffer.of(unusedBits), bits);
export const octetString = (octets: Uint8Array): Buffer => der(0x04, octets);
/** `hex` is the content, such as `550403` for 2.5.4.3. */
export const objectId = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'));
/** Returns a PrintableString if its alphabet suffices, and otherwise a UTF8String. */
export const directoryString = (text: string): Buffer => der(/^[A-Za-z0-9 .-]*$/.test(text) ? 0x13 : 0x0c, text);
/** `text` has the form YYMMDDhhmmssZ, for the years 1950 to 2049. */
export const utcTime = (text: string): Buffer => der(0x17, text);
export const sequence = (...values: Buffer[]): Buffer => der(0x30, ...values);
export const set = (value: Buffer): Buffer => der(0x31, value);
/** Returns a primitive value with the context-specific tag `[number]`. */
export const tagged = (number: number, content: Uint8Array | string): Buffer => der(0x80 + number, content);
/** Returns a constructed value with the context-specific tag `[number]`. */
export const taggedList = (number: number, ...values: Buffer[]): Buffer => der(0xa0 + number, ...values);

/** Types for the part of `seek-bzip` that Nyx uses. The package ships without types. */
declare module 'seek-bzip' {
  const bunzip: {
    /** Decompresses bzip2 data. Throws a `TypeError` if the data is corrupt. */
    decode(packed: Uint8Array, output: { writeByte(byte: number): void }): void;
  };
  export default bunzip;
}

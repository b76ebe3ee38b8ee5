/** Disks that a test can add to a guest, enlarge and break. As on a real host, only their links keep their names at a boot. */
import { DATA_BYTES } from './disks.ts';
import type { Guest } from './guest.ts';

const SECTORS_PER_MIB = 2048;
const SLOT_MIB = 32;

/** Creates the missing disks, newest first, and the links that udev would. */
const CREATE_DISKS = `mkdir -p /dev/disk/by-id
for disk in $(ls -r /etc/disks); do
  [ -e /dev/disk/by-id/$disk ] && continue
  dmsetup create $disk /etc/disks/$disk
  ln -s ../../$(dmsetup info -c --noheadings -o blkdevname $disk) /dev/disk/by-id/$disk
done
`;

const counts = new Map<Guest, number>();

export class SpareDisk {
  readonly #guest: Guest;
  readonly #slot: number;
  readonly #name: string;
  readonly link: string;
  sizeMib: number;

  constructor(guest: Guest, sizeMib: number) {
    this.#guest = guest;
    this.#slot = counts.get(guest) ?? 0;
    counts.set(guest, this.#slot + 1);
    this.#name = `${guest.name}-${this.#slot}`;
    this.link = `/dev/disk/by-id/${this.#name}`;
    this.sizeMib = sizeMib;
  }

  #writeTable(state: 'working' | 'failed'): string {
    const start = DATA_BYTES / 512 + this.#slot * SLOT_MIB * SECTORS_PER_MIB;
    const target = state === 'working' ? `linear /dev/ubdc ${start}` : 'error';
    return `mkdir -p /etc/disks && echo 0 ${this.sizeMib * SECTORS_PER_MIB} ${target} >/etc/disks/${this.#name} && sync -f /etc`;
  }

  /** Adds the empty disk to the guest, and returns its kernel name. */
  async install(): Promise<string> {
    if (this.#slot === 0) {
      await this.#guest.write('/etc/create-disks', CREATE_DISKS);
      await this.#guest.must('echo ExecStart=sh /etc/create-disks >>/etc/systemd/system/guest.service');
    }
    return this.#guest.must(`${this.#writeTable('working')} && sh /etc/create-disks && realpath ${this.link}`);
  }

  async set(state: 'working' | 'failed', sizeMib = this.sizeMib): Promise<void> {
    const name = this.#name;
    this.sizeMib = sizeMib;
    await this.#guest.must(
      `${this.#writeTable(state)} && dmsetup load ${name} /etc/disks/${name} && dmsetup resume --nolockfs ${name}`,
    );
  }
}

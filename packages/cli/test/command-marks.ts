/** Marks the commands in messages, as `nyxctl` does before it loads a command. */
import { keepCommandMarks } from '@nyx/foundation';

keepCommandMarks();

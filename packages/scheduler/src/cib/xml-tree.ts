/** An XML tree whose elements record their line and column for error messages. */
import { NyxError } from '@nyx/foundation';

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: XmlElement[];
  readonly line: number;
  readonly column: number;
}

/** Creates an invalid-CIB error that points to `element`. */
export const errorAt = (element: XmlElement, message: string): NyxError =>
  new NyxError('NYX_SCHEDULER_INVALID_CIB', `line ${element.line}, column ${element.column}: ${message}`, {
    data: { line: element.line, column: element.column, element: element.name },
  });

export const childOf = (element: XmlElement | undefined, name: string): XmlElement | undefined =>
  element?.children.find((child) => child.name === name);

export const childrenOf = (element: XmlElement | undefined, name: string): readonly XmlElement[] =>
  element?.children.filter((child) => child.name === name) ?? [];

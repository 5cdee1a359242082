// A file that was edited by hand may have lines to elements without a shape, which bpmn-js takes for errors.

interface Drawn {
  /** The ends are lists for associations of data, which bpmn-js finds by other means. */
  bpmnElement?: { sourceRef?: object; targetRef?: object };
}

export interface Definitions {
  diagrams?: { plane?: { planeElement?: Drawn[] } }[];
}

/** Takes such lines out of what bpmn-js has parsed. */
export function dropLooseEnds({ diagrams = [] }: Definitions) {
  const planes = diagrams.flatMap(({ plane }) => plane ?? []);
  const drawn = new Set<unknown>(planes.flatMap((plane) => plane.planeElement ?? []).map((one) => one.bpmnElement));
  const isJoined = ({ bpmnElement: { sourceRef, targetRef } = {} }: Drawn) =>
    !sourceRef || !targetRef || Array.isArray(sourceRef) || (drawn.has(sourceRef) && drawn.has(targetRef));
  for (const plane of planes) plane.planeElement &&= plane.planeElement.filter(isJoined);
}

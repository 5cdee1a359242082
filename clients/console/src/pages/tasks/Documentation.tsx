// The documentation of a task, rendered as Markdown.
import '../../form/form.css';
import { useEffect, useRef, useState } from 'preact/hooks';

export function Documentation({ text }: { text: string }) {
  const element = useRef<HTMLDivElement>(null);
  const [isPlain, setPlain] = useState(false);
  useEffect(() => {
    let isWanted = true;
    import('./markdown')
      .then(({ markdownNodes }) => isWanted && element.current?.replaceChildren(markdownNodes(text)))
      .catch(() => setPlain(true));
    return () => void (isWanted = false);
  }, [text]);
  if (isPlain) return <p class="task-documentation user-text">{text}</p>;
  return <div ref={element} class="task-documentation form-prose" />;
}

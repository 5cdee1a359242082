// Documents, each with a preview and a download.
import { useEffect, useState } from 'preact/hooks';
import { explain } from '../api/client';
import { t } from '../i18n/strings';
import { Button } from '../ui/Button';
import { download } from '../ui/csv';
import { type DocumentReference, fetchDocument } from './files';
import './documents.css';

const MOST_PREVIEW_BYTES = 20 << 20;
const MOST_CHARACTERS = 100_000;

type Preview = { kind: 'image' | 'pdf' | 'text'; content: string };

/** @param maxHeight of a preview, in pixels */
export const Documents = ({ documents, maxHeight }: { documents: DocumentReference[]; maxHeight?: number }) => (
  <div class="documents">
    {documents.map((one, at) => (
      <Document key={`${at}/${one.documentId}`} reference={one} maxHeight={maxHeight || 480} />
    ))}
  </div>
);

function Document({ reference, maxHeight }: { reference: DocumentReference; maxHeight: number }) {
  const name = String(reference.metadata?.fileName || reference.documentId);
  const [preview, setPreview] = useState<Preview | null>(null);
  const [problem, setProblem] = useState('');

  useEffect(() => {
    const end = new AbortController();
    readPreview(reference, end.signal).then(setPreview, (error) => end.signal.aborted || setProblem(explain(error)));
    return () => end.abort();
  }, []);

  async function save() {
    try {
      const content = await (await fetchDocument(reference)).blob();
      download(name, content.slice(0, content.size, 'application/octet-stream'));
      setProblem('');
    } catch (error) {
      setProblem(explain(error));
    }
  }

  return (
    <div class="document">
      <div class="document-head">
        <span class="user-text">{name}</span>
        <Button kind="plain" aria-label={t.form.downloadFile(name)} onClick={save}>
          {t.form.download}
        </Button>
      </div>
      {problem && <p class="problem user-text">{problem}</p>}
      {preview?.kind === 'image' && <img src={preview.content} alt={name} style={{ maxHeight: `${maxHeight}px` }} />}
      {preview?.kind === 'pdf' && <iframe src={`${preview.content}#navpanes=0`} title={name} height={maxHeight} />}
      {preview?.kind === 'text' && (
        <pre class="mono user-text" tabIndex={0} style={{ maxHeight: `${maxHeight}px` }}>
          {preview.content}
        </pre>
      )}
    </div>
  );
}

function kindOf(type: string): Preview['kind'] | null {
  if (/^image\/(png|jpeg|gif|webp|avif|bmp|svg\+xml)\b/.test(type)) return 'image';
  if (type.startsWith('application/pdf')) return navigator.pdfViewerEnabled ? 'pdf' : null;
  return /^(text\/|application\/(json|xml)\b)/.test(type) ? 'text' : null;
}

async function readPreview(reference: DocumentReference, signal: AbortSignal): Promise<Preview | null> {
  const response = await fetchDocument(reference, signal);
  const kind = kindOf(response.headers.get('content-type')?.toLowerCase() ?? '');
  const bytes = Number(response.headers.get('content-length') ?? reference.metadata?.size);
  if (!kind || bytes > MOST_PREVIEW_BYTES) {
    await response.body?.cancel();
    return null;
  }
  const blob = await response.blob();
  if (kind === 'image') return { kind, content: await dataAddress(blob) };
  if (kind === 'text') {
    const text = await blob.text();
    return { kind, content: text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS)}\n…` : text };
  }
  const content = URL.createObjectURL(blob.slice(0, blob.size, 'application/pdf'));
  signal.addEventListener('abort', () => URL.revokeObjectURL(content));
  return { kind, content };
}

/** A `data:` URL. Unlike a `blob:` URL it has no origin, which matters if the user opens an SVG in its own tab. */
const dataAddress = (blob: Blob) =>
  new Promise<string>((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });

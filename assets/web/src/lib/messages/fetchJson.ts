// Requests what a page needs before it can show text. The API client's errors need messages.
const ATTEMPTS = 3;
const PAUSE_MS = 300;

export async function fetchJson<Body>(
  url: string,
  timeoutMs: number,
  headers: Record<string, string> = {},
): Promise<Body> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      const response = await fetch(url, { headers, signal: AbortSignal.timeout(timeoutMs) });
      if (!response.ok) throw new Error(`${url}: ${response.status}`);
      return await response.json();
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
      await new Promise((resume) => setTimeout(resume, PAUSE_MS * attempt));
    }
  }
}

import { get, type GetAnswer, type GetParts, type GetRoute } from '@/shared/api/http'
import { useReader, type Reader } from './useReader'

type Rest<P extends GetRoute> =
  [] extends GetParts<P> ? [parts?: () => GetParts<P>[0]] : [parts: () => GetParts<P>[0]]

/** Reads one route. Its parameters are the key. */
export function useGet<P extends GetRoute>(route: P, ...[parts]: Rest<P>): Reader<GetAnswer<P>> {
  return useReader(() => get(route, ...([parts?.()] as GetParts<P>)), { key: parts })
}

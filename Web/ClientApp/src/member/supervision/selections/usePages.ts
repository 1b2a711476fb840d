import { usePaged } from '@/shared/reading/usePaged'

const PAGE = 50

/** A list that the hub gives 50 lines at a time. */
export const usePages = <T>(read: (skip: number) => Promise<T[]>) =>
  usePaged(async (_, from = '0') => {
    const items = await read(Number(from))
    return { items, next: items.length === PAGE ? String(Number(from) + PAGE) : undefined }
  })

import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { readPlace } from '@/officer/organisation/tree/api'
import { readSummonNodes } from '@/shared/api/gatherings'
import { useReader } from '@/shared/reading/useReader'

/** The organisation whose past meetings are entered: the one in the address, or else the officer's first. */
export function useHost() {
  const asked = String(useRoute().query.node ?? '')
  const node = ref('')
  const desk = useReader(async () => {
    const own = (await readSummonNodes()).filter((it) => it.id.startsWith('b-'))
    if (!asked || own.some((it) => it.id === asked)) return own
    // An officer of a level above is led here for a branch further down than the list goes.
    return [...own, (await readPlace(asked)).node]
  })
  watch(desk.data, (all) => (node.value = (all?.find((it) => it.id === asked) ?? all?.[0])?.id ?? ''))
  return { desk, nodes: desk.data, node }
}

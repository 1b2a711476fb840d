<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/shared/api/http'
import { LIMITS } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'

/** The signer picks a few messages for the minutes. The most liked come first, and then the whole log. */
const props = defineProps<{ gathering: string }>()
const picked = defineModel<number[]>({ required: true })
const MAX_PICKED = 5
const MAX_LIKED = 20
const { t } = useFormat()
const {
  items: read,
  next,
  more,
} = usePaged(
  async (_, from) => {
    const liked = from
      ? []
      : (
          await get('/api/gatherings/{id}/messages', {
            id: props.gathering,
            view: 'liked',
            count: MAX_LIKED,
          })
        ).entries
    const { entries, head } = await get('/api/gatherings/{id}/log', {
      id: props.gathering,
      after: Number(from ?? 0),
      count: LIMITS.page,
    })
    const last = entries.at(-1)?.s ?? head
    return {
      items: [...liked, ...entries].filter((it) => it.k === 'message' && it.text),
      next: last < head ? `${last}` : undefined,
    }
  },
  { key: () => props.gathering },
)
const items = computed(() => [...new Map(read.value?.map((it) => [it.s, it])).values()])
</script>

<template>
  <details v-if="items.length || next" class="fold" data-testid="minutes-pick">
    <summary>{{ t('minutes.edit.pick', { n: picked.length, max: MAX_PICKED }) }}</summary>
    <div class="messages">
      <label v-for="it in items" :key="it.s" class="small"
        ><input
          v-model="picked"
          type="checkbox"
          :value="it.s"
          :disabled="picked.length >= MAX_PICKED && !picked.includes(it.s)"
        /><span>{{ t('minutes.quote', it) }}</span></label
      >
      <button v-if="next" type="button" class="button slim" @click="more">{{ t('act.more') }}</button>
    </div>
  </details>
</template>

<style scoped>
.messages {
  max-height: 20rem;
  overflow-y: auto;
}
label {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding-block: 12px;
  border-top: 1px solid var(--line);
}
input {
  flex: none;
}
</style>

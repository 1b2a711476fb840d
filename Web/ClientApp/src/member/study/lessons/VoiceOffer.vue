<script setup lang="ts">
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useGet } from '@/shared/reading/useGet'

/** Below a study item: readers can voice it if it is marked 可配音, and its author and publishers set that mark. */
const props = defineProps<{ item: string }>()
const { data: script, load } = useGet('/api/study/items/{id}/script', () => ({ id: props.item }))
const { submit, refusal } = useCommand(async () => {
  await post('/api/study/items/{id}/script', { voiceable: !script.value?.voiceable }, { id: props.item })
  await load()
})
</script>

<template>
  <div v-if="script?.voiceable || script?.mayMark" class="row">
    <template v-if="script.voiceable">
      <span class="tag">{{ $t('lessons.voiceable') }}</span>
      <RouterLink class="button slim" :to="`/study/lessons/new?item=${item}`" data-testid="study-voice">{{
        $t('lessons.voice')
      }}</RouterLink>
    </template>
    <button v-if="script.mayMark" type="button" class="button slim" data-testid="study-mark" @click="submit">
      {{ $t(script.voiceable ? 'lessons.unmark' : 'lessons.mark') }}
    </button>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<script setup lang="ts">
import { readVersions } from '@/shared/api/gatherings'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'

/** What a message said before, for its author and the officers; the newest first. */
const props = defineProps<{ gathering: string; seq: number }>()
const emit = defineEmits<{ close: [] }>()
const { t, clock } = useFormat()
const { data: versions, refusal } = useReader(
  async () => (await readVersions(props.gathering, props.seq)).versions.reverse(),
  { key: () => [props.gathering, props.seq] },
)
</script>

<template>
  <Sheet :title="t('room.versions')" @close="emit('close')">
    <RefusalNote :refusal="refusal" />
    <ol class="list">
      <li v-for="(it, index) in versions" :key="it.at + it.text" data-testid="version">
        <p class="small quiet">
          {{ clock(it.at) }}<template v-if="!index"> · {{ t('room.versionNow') }}</template>
        </p>
        <p class="text">{{ it.text || t('room.picture') }}</p>
      </li>
    </ol>
    <button type="button" class="button wide" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
}
</style>

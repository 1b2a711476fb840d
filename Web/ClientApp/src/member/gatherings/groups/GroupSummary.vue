<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import UnsentDraft from '@/member/gatherings/room/UnsentDraft.vue'
import type { GroupState } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import TooLong from '@/shared/components/TooLong.vue'
import { hallOf } from '@/shared/live/ids'
import { MAX_SUMMARY, summaryPlace, useSummary } from './useSummary'

/** 小结: one person at a time writes, and the group reads along. */
const props = defineProps<{ id: string; me: string; group: GroupState; mayWrite: boolean }>()
const { text, isEditing, refusal, begin, end } = useSummary(
  props.id,
  props.me,
  () => props.group.summary ?? '',
)
const otherWriter = computed(() => {
  const { isWriting, writer } = props.group
  return isWriting && writer?.member !== props.me ? writer?.name : undefined
})
const field = ref<HTMLTextAreaElement>()
watch(field, (it) => it?.focus())
</script>

<template>
  <div class="summary small" data-testid="summary">
    <p class="row">
      <b>{{ $t('groups.summary.title') }}</b>
      <span v-if="otherWriter" class="quiet">{{ $t('groups.summary.writing', { name: otherWriter }) }}</span>
      <span v-else-if="group.handedIn" class="tag pine">{{ $t('groups.summary.isIn') }}</span>
      <button
        v-if="mayWrite && !isEditing && !otherWriter"
        type="button"
        class="link"
        data-testid="summary-write"
        @click="begin"
      >
        {{ $t(group.summary ? 'groups.summary.change' : 'groups.summary.write') }}
      </button>
    </p>
    <form v-if="isEditing" class="stack" @submit.prevent="end('handIn')">
      <textarea
        ref="field"
        v-model="text"
        class="input"
        rows="3"
        required
        :aria-label="$t('groups.summary.title')"
        data-testid="summary-text"
      />
      <TooLong :text="text" :most="MAX_SUMMARY" />
      <p class="row">
        <button class="button slim" data-testid="summary-hand-in">{{ $t('groups.summary.handIn') }}</button>
        <button type="button" class="button bare slim" data-testid="summary-pause" @click="end('pause')">
          {{ $t('groups.summary.pause') }}
        </button>
      </p>
    </form>
    <template v-else>
      <p v-if="group.summary" class="words">{{ group.summary }}</p>
      <p v-else class="quiet">{{ $t('groups.summary.hint') }}</p>
      <UnsentDraft :place="summaryPlace(hallOf(id)!)" />
    </template>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
.summary {
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
.link {
  margin-left: auto;
}
form {
  margin-top: 6px;
}
/* An iPhone zooms into a field with smaller type. */
textarea {
  font-size: 1rem;
}
.words {
  white-space: pre-wrap;
}
</style>

<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import type { ReflectionView } from '@/shared/api/schema'
import { LIMITS } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { handOn } from '@/shared/components/handOn'
import { useFormat } from '@/shared/format/useFormat'
import { isTopic } from '@/shared/live/ids'
import { useSession } from '@/shared/stores/session'
import { LinkedText } from '@/member/gatherings/room/LinkedText'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import ReflectionForm from './ReflectionForm.vue'
import { whyOf, type Thread } from './useReflections'

/** One reflection: who, when, what; below it what one may do about it. */
const ClipPlayer = defineAsyncComponent(() => import('@/member/gatherings/room/ClipPlayer.vue'))
const DEEPEST = 4
const props = defineProps<{ thread: Thread; it: ReflectionView; depth: number }>()
const { t, dayClock } = useFormat()
const session = useSession()
const mine = computed(() => props.it.by === session.me?.member)
const own = computed(() => props.thread.own.value.get(props.it.seq))
const answering = ref(false)
const asking = ref<'takeBack' | 'flag' | 'hide' | 'appeal'>()
const ASKS = {
  takeBack: {
    method: 'TakeBack',
    title: 'study.thread.takeBack',
    text: isTopic(props.thread.id) ? 'forum.takeBackLine' : 'study.thread.takeBackLine',
  },
  flag: { method: 'Flag', title: 'room.flag.flag', text: 'room.flag.note', ask: 'room.flag.reason' },
  hide: { method: 'Hide', title: 'room.hide', text: undefined, ask: 'room.hideReason' },
  appeal: {
    method: 'Appeal',
    title: 'room.flag.appeal',
    text: 'room.flag.appealNote',
    ask: 'room.flag.appealText',
  },
} as const
const asked = computed(() => asking.value && { ask: undefined, ...ASKS[asking.value] })
const why = computed(() => whyOf(own.value))
const name = computed(() => (mine.value ? t('room.me') : props.it.name))
const row = ref<HTMLElement>()
// A form that closes, or a button that goes, takes the focus with it.
watch(
  [answering, asking],
  () => document.activeElement === document.body && row.value?.focus({ preventScroll: true }),
  { flush: 'post' },
)
const appeal = computed(() => {
  if (!mine.value || props.it.gone !== 'hidden') return
  if (!own.value?.appealed) return 'may'
  return own.value.restored === false ? 'room.flag.appealDenied' : 'room.flag.appealed'
})
const run = (text: string) =>
  props.thread.run(asked.value!.method, props.it.seq, ...(asked.value!.ask ? [text] : []))
</script>

<template>
  <article
    :id="`r-${it.seq}`"
    ref="row"
    tabindex="-1"
    :aria-labelledby="`r-${it.seq}-by r-${it.seq}-text`"
    :class="{ answer: depth }"
    :style="{ '--depth': Math.min(depth, DEEPEST) }"
    data-testid="reflection"
    :data-seq="it.seq"
  >
    <p :id="`r-${it.seq}-by`" class="small quiet"><b>{{ name }}</b> <time>{{ dayClock(it.at) }}</time></p>
    <p v-if="it.gone" :id="`r-${it.seq}-text`" class="quiet">
      {{
        it.gone === 'takenBack'
          ? t('study.thread.takenBack')
          : it.why
            ? t('room.hiddenWhy', { reason: it.why })
            : t('room.hidden')
      }}
    </p>
    <p v-if="it.text" :id="it.gone ? undefined : `r-${it.seq}-text`" class="text">
      <LinkedText :text="it.text" />
    </p>
    <ClipPlayer v-if="it.clip" :clip="it.clip" :by="nameOf(it)" />
    <p v-if="why && !it.gone" class="small quiet" data-testid="reflection-why">{{ t(why) }}</p>
    <p v-if="appeal && appeal !== 'may'" class="small quiet">{{ t(appeal) }}</p>
    <div class="acts small">
      <template v-if="!it.gone">
        <button
          v-if="depth < DEEPEST"
          type="button"
          class="link"
          data-testid="reflection-answer"
          @click="answering = !answering"
        >
          {{ t('room.reply') }}<span class="sr-only">{{ name }}</span>
        </button>
        <button
          v-if="mine"
          type="button"
          class="link"
          data-testid="reflection-take-back"
          @click="asking = 'takeBack'"
          @vue:before-unmount="handOn"
        >
          {{ t('study.thread.takeBack') }}
        </button>
        <button v-else type="button" class="link" data-testid="reflection-flag" @click="asking = 'flag'">
          {{ t('room.flag.flag') }}<span class="sr-only"><PersonName :of="it" /></span>
        </button>
        <button
          v-if="thread.officer.value && !mine"
          type="button"
          class="link"
          data-testid="reflection-hide"
          @click="asking = 'hide'"
          @vue:before-unmount="handOn"
        >
          {{ t('room.hide') }}<span class="sr-only"><PersonName :of="it" /></span>
        </button>
      </template>
      <button
        v-else-if="appeal === 'may'"
        type="button"
        class="link"
        data-testid="reflection-appeal"
        @click="asking = 'appeal'"
      >
        {{ t('room.flag.appeal') }}
      </button>
    </div>
    <ReflectionForm
      v-if="answering"
      :thread="thread"
      :to="it"
      :label="t('room.replyTo', { name })"
      @done="answering = false"
    >
      <button type="button" class="button slim bare" @click="answering = false">{{ t('act.cancel') }}</button>
    </ReflectionForm>
    <ConfirmSheet
      v-if="asked"
      :title="t(asked.title)"
      :text="asked.text && t(asked.text)"
      :ask="asked.ask && t(asked.ask)"
      :limit="asking === 'appeal' ? LIMITS.appeal : LIMITS.reason"
      :confirm="t(asked.title)"
      :run="run"
      @close="asking = undefined"
    />
  </article>
</template>

<style scoped>
article {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 4px;
  scroll-margin-top: 5rem;
}
article:target {
  outline: 2px solid var(--edge);
  outline-offset: 6px;
  border-radius: var(--r-s);
}
.answer {
  margin-left: calc((var(--depth) - 1) * 0.75rem);
  padding-left: 0.75rem;
  border-left: 2px solid var(--line);
}
b {
  color: var(--ink);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.acts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}
.acts .link {
  min-height: 2.75rem;
  color: var(--ink-2);
}
</style>

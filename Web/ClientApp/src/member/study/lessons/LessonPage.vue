<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import { isLasting } from '@/shared/api/refusal'
import BarHeader from '@/shared/components/BarHeader.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import LessonPlayer from './LessonPlayer.vue'

/** One lesson: play it and pass it on. Officers release it here, where they can hear it. */
const props = defineProps<{ id: string }>()
const { t, dayClock, yearMonth } = useFormat()
const { data: page, refusal, load } = useGet('/api/lessons/{id}', () => ({ id: props.id }))
const lesson = computed(() => page.value?.lesson)
const shared = computed(() => page.value?.targets.filter((it) => it.shared) ?? [])
const sheet = ref<'share' | 'withdraw'>()
useNotice(['lesson'], load, () => props.id)

const { act, fault } = useCommands(load)
const share = (node: string, shared: boolean) =>
  act(() => post('/api/lessons/{id}/share', { node, shared }, { id: props.id }))
const review = (node: string, release: boolean) =>
  act(() => post('/api/lessons/{id}/review', { node, release }, { id: props.id }))
const withdraw = (why: string) => post('/api/lessons/{id}/withdraw', { why }, { id: props.id }).then(load)
</script>

<template>
  <div class="framed">
    <BarHeader
      back="/study/lessons"
      :title="t('lessons.title')"
      :plain="!refusal && !lesson?.withdrawnAt"
      testid="lesson-back"
    />
    <div class="page with-side">
      <StateBlock v-if="refusal && (!page || isLasting(refusal))" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!page || !lesson" :rows="6" />
      <StateBlock
        v-else-if="lesson.withdrawnAt"
        :title="t('lessons.withdrawn')"
        :text="`${dayClock(lesson.withdrawnAt)} · ${lesson.withdrawnWhy}`"
        data-testid="lesson-withdrawn"
      />
      <template v-else>
        <div class="stack">
          <article class="card stack">
            <h1>{{ lesson.title }}</h1>
            <div>
              <p>
                {{
                  lesson.textAuthor
                    ? t('lessons.credits', { author: lesson.textAuthor, speaker: lesson.speaker })
                    : lesson.speaker
                }}
              </p>
              <p class="small quiet">{{ lesson.nodeName }} · {{ dayClock(lesson.at) }}</p>
            </div>
            <LessonPlayer :lesson="lesson" :slides="page.slides" @check="load" />
            <p v-for="it in page.best" :key="it.node + it.month" class="small quiet">
              <span class="tag ink">{{ t('lessons.best') }}</span> {{ it.nodeName }} ·
              {{ yearMonth(it.month) }}
            </p>
            <p class="small quiet" data-testid="lesson-hint" :data-played="page.played">
              <template v-if="page.own"
                >{{ t(lesson.releasedAt ? 'lessons.released' : 'lessons.branchOnly') }} ·
                {{ t('lessons.sharers', { n: page.sharers }) }}</template
              >
              <template v-else>{{ t(page.played ? 'lessons.played' : 'lessons.notPlayed') }}</template>
            </p>
            <div class="row">
              <button
                v-if="page.targets.length"
                type="button"
                class="button"
                :class="{ primary: !page.reviews.length }"
                data-testid="lesson-share"
                @click="sheet = 'share'"
              >
                {{ t('lessons.share') }}
              </button>
              <RouterLink v-if="lesson.item" class="button" :to="`/study/${lesson.item}`">{{
                t('lessons.text')
              }}</RouterLink>
              <button
                v-if="page.mayWithdraw"
                type="button"
                class="button"
                data-testid="lesson-withdraw"
                @click="sheet = 'withdraw'"
              >
                {{ t('lessons.withdraw') }}
              </button>
            </div>
            <p v-for="it in shared" :key="it.node" class="small quiet">
              {{ t('lessons.sharedWith', { name: it.name }) }}
            </p>
          </article>
        </div>
        <div class="stack">
          <section v-for="(it, nth) in page.reviews" :key="it.node" class="card stack">
            <h2>{{ it.name }}</h2>
            <p class="small quiet" role="status">{{ t(`lessons.review.${it.state}`) }}</p>
            <div class="row">
              <button
                v-if="it.state !== 'released'"
                type="button"
                class="button"
                :class="{ primary: !nth }"
                data-testid="lesson-release"
                @click="review(it.node, true)"
              >
                {{ t('lessons.release') }}
              </button>
              <button
                v-if="it.state !== 'declined'"
                type="button"
                class="button"
                @click="review(it.node, false)"
              >
                {{ t(it.state === 'released' ? 'lessons.unrelease' : 'lessons.decline') }}
              </button>
            </div>
          </section>
          <RefusalNote v-if="!sheet" :refusal="fault" />
        </div>
      </template>
    </div>
    <Sheet v-if="sheet === 'share'" :title="t('lessons.share')" @close="sheet = undefined">
      <p class="small quiet">{{ t('lessons.shareNote') }}</p>
      <RefusalNote :refusal="fault" />
      <ul class="list targets">
        <li v-for="it in page?.targets" :key="it.node" class="spread">
          <span :id="it.node">{{ it.name }}</span>
          <button
            type="button"
            class="button slim"
            :class="{ soft: it.shared }"
            :aria-describedby="it.node"
            :data-testid="it.shared ? 'share-undo' : 'share-to'"
            @click="share(it.node, !it.shared)"
          >
            {{ t(it.shared ? 'lessons.unshare' : 'lessons.share') }}
          </button>
        </li>
      </ul>
      <button type="button" class="button wide" @click="sheet = undefined">{{ t('lessons.done') }}</button>
    </Sheet>
    <ConfirmSheet
      v-if="sheet === 'withdraw'"
      :title="t('lessons.withdraw')"
      :text="t('lessons.withdrawNote')"
      :ask="t('lessons.why')"
      limit="WithdrawLesson.why"
      :confirm="t('lessons.withdraw')"
      :run="withdraw"
      @close="sheet = undefined"
    />
  </div>
</template>

<style scoped src="./frame.css"></style>
<style scoped>
.targets {
  max-height: 45dvh;
  overflow-y: auto;
}
</style>

<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import VoiceOffer from '@/member/study/lessons/VoiceOffer.vue'
import BarHeader from '@/shared/components/BarHeader.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'
import { useRead } from '@/shared/live/useRead'
import { useGet } from '@/shared/reading/useGet'
import { deviceStorage } from '@/shared/storage'
import Offer from './Offer.vue'
import Reflections from './Reflections.vue'
import Together from './Together.vue'
import { useReading } from './reading/useReading'
import { ProseText } from './ProseText'
import { usePlace } from './usePlace'
import { useVoice } from './useVoice'

/** One item to read or to listen to. The text comes first; who answers for it stands below. */
const SIZES = ['1.0625rem', '1.25rem', '1.5rem'] as const
const KEY = 'hub.reading'
const props = defineProps<{ id: string; at?: string }>()
const { t, dayClock } = useFormat()
const size = ref(Number(deviceStorage.getItem(KEY)) % SIZES.length || 0)
const voice = useVoice()
const open = usePlace(props.id)
useReading(props.id, voice.speaking)
useRead(props.id, 'never')
const title = computed(() => page.value?.item.title || t('study.columns.news'))
const host = computed(() => (page.value?.text?.link ? new URL(page.value.text.link).hostname : ''))

const { data: page, refusal, load } = useGet('/api/study/items/{id}', () => ({ id: props.id }))
watch(page, (read, before) => {
  if (!read?.text) return voice.stop()
  const { item, text } = read
  if (before?.item.version !== text.version)
    void open(text.version, item.read === text.version ? item.place : 0)
})
// It may have been withdrawn while the device was offline.
useNotice([], () => page.value && void load())
useEvent('study', ({ id }) => id === props.id && void load())

function resize() {
  size.value = (size.value + 1) % SIZES.length
  deviceStorage.setItem(KEY, `${size.value}`)
}
</script>

<template>
  <div>
    <BarHeader
      back="/study"
      :title="page ? t(`study.columns.${page.item.column}`) : t('nav.study')"
      :plain="!refusal && (!page || !!page.text)"
      testid="study-back"
    >
      <template v-if="page?.text" #end>
        <button
          v-if="voice.can"
          type="button"
          class="button slim bare"
          :aria-pressed="voice.speaking.value"
          data-testid="study-listen"
          @click="voice.speaking.value ? voice.stop() : voice.read(page.item.title, page.text.body)"
        >
          {{ t(voice.speaking.value ? 'study.quiet' : 'study.listen') }}
        </button>
        <button type="button" class="button slim bare" data-testid="study-size" @click="resize">
          {{ t('study.size') }}
        </button>
      </template>
    </BarHeader>
    <div class="page with-side">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!page" :rows="8" />
      <StateBlock
        v-else-if="!page.text"
        data-testid="study-withdrawn"
        :title="t('study.withdrawn')"
        :text="`${dayClock(page.withdrawnAt!)} · ${page.withdrawnWhy}`"
      >
        <RouterLink class="button slim" to="/study">{{ t('study.toWeek') }}</RouterLink>
      </StateBlock>
      <article v-else class="stack">
        <h1>{{ title }}</h1>
        <p class="small quiet">
          {{ page.item.nodeName }} · {{ dayClock(page.item.at) }} ·
          {{ t('common.minutes', { n: page.text.minutes }) }}
        </p>
        <p v-if="page.text.version > 1" class="note small" data-testid="study-corrected">
          {{ t('study.corrected', { t: dayClock(page.text.at), why: page.text.reason }) }}
        </p>
        <ProseText :text="page.text.body" :style="{ fontSize: SIZES[size] }" />
        <a
          v-if="page.text.link"
          class="button wide"
          :href="`/leave?to=${encodeURIComponent(page.text.link)}`"
          target="_blank"
          rel="noopener noreferrer"
          data-testid="study-link"
          >{{ t(page.text.reprint ? 'study.original' : 'study.go', { host }) }}</a
        >
        <dl class="small quiet">
          <template v-if="page.text.reprint">
            <dt>{{ t('study.source') }}</dt>
            <dd>{{ page.text.source }}</dd>
          </template>
          <template v-if="page.studio || page.text.author">
            <dt>{{ t('study.author') }}</dt>
            <dd>
              <RouterLink v-if="page.studio" class="link" :to="`/study/studios/${page.studio}`">{{
                page.studioName
              }}</RouterLink>
              {{ page.text.author }}
            </dd>
          </template>
          <dt>{{ t('study.editor') }}</dt>
          <dd>{{ page.text.editor }}</dd>
        </dl>
        <Together :id="id" />
        <VoiceOffer :item="id" />
        <Offer :item="page.item" />
      </article>
      <Reflections v-if="page?.text && !refusal" :id="id" :column="page.item.column" :at="at" />
    </div>
  </div>
</template>

<style scoped>
article {
  gap: 16px;
}
.note {
  padding: 8px 14px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 2px 12px;
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>

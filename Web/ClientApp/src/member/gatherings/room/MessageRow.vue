<script lang="ts">
import { defineAsyncComponent } from 'vue'

const ClipPlayer = defineAsyncComponent(() => import('./ClipPlayer.vue'))
</script>

<script setup lang="ts">
import { onUnmounted, ref } from 'vue'
import { mediaPath, thumbPath } from '@/shared/api/media'
import Avatar from '@/shared/components/Avatar.vue'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import type { RoomMessage } from '@/shared/live/roomItem'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import { LinkedText } from './LinkedText'
import { callsEverybody, mentionPieces } from './mentionPieces'

const props = defineProps<{
  item: RoomMessage
  own: boolean
  lead: boolean
  quoted?: RoomMessage
  reacted: Set<string>
  appeal?: 'may' | 'done' | 'denied'
  /** The day goes with the time: what goes on for years needs it. */
  dated?: boolean
  /** What it earned its author. */
  points?: number
  /** The reader's name. */
  reader?: string
}>()
const emit = defineEmits<{
  act: [near?: DOMRect]
  view: []
  react: [emoji: string]
  appeal: []
  replies: []
  quote: []
}>()
const { t, clock, dayClock } = useFormat()
const HOLD_MS = 500
let hold: ReturnType<typeof setTimeout> | undefined
/** A finger that stays opens what can be done; one that scrolls takes the pointer away. */
function press(event: PointerEvent) {
  const bubble = event.currentTarget as Element
  const own = (event.target as Element).closest('a:not([download]), audio, video')
  if (event.pointerType === 'touch' && !props.item.hidden && !own)
    hold = setTimeout(() => {
      ignoreClick()
      emit('act', bubble.getBoundingClientRect())
    }, HOLD_MS)
}
/** The sheet rises under the finger: lifting it is no press of what lies there, the next touch is. */
function ignoreClick() {
  const stop = (click: MouseEvent) => {
    // The keyboard's have no count.
    if (!click.detail) return
    click.preventDefault()
    click.stopPropagation()
  }
  addEventListener('click', stop, true)
  addEventListener('pointerdown', () => removeEventListener('click', stop, true), {
    capture: true,
    once: true,
  })
}
const release = () => clearTimeout(hold)
onUnmounted(release)
const mentions = (text: string) => mentionPieces(text, props.reader ?? '', props.item.toAll === 'notified')
const missing = ref(false)
const wordless = (it: RoomMessage) => it.file?.name ?? t(it.clip ? `room.${it.clip.kind}` : 'room.picture')
</script>

<template>
  <article class="row" :class="{ own, lead }" :data-seq="item.seq" data-testid="room-message">
    <span class="face"><Avatar v-if="lead" :id="item.by" :name="item.name" /></span>
    <div class="body">
      <p v-if="lead" class="who tiny quiet">
        <b>{{ own ? t('room.me') : nameOf(item) }}</b>
        <span v-if="item.post" class="tag" data-testid="message-post">{{
          t(`terms.role.${item.post}`)
        }}</span>
        <time>{{ dated ? dayClock(item.at) : clock(item.at) }}</time>
      </p>
      <div class="line">
        <div
          class="bubble"
          :class="{ trace: item.hidden }"
          @pointerdown="press"
          @pointerup="release"
          @pointercancel="release"
        >
          <component
            :is="quoted || item.quote ? 'button' : 'p'"
            v-if="item.to"
            class="quote small"
            data-testid="message-quote"
            @click="(quoted || item.quote) && emit('quote')"
          >
            <template v-if="quoted?.takenBack">{{
              t(`room.back.${quoted.takenBack}`, { name: nameOf(quoted) })
            }}</template>
            <template v-else-if="quoted">
              <b><PersonName :of="quoted" /></b>
              {{ quoted.hidden ? t('room.hidden') : quoted.text || wordless(quoted) }}
            </template>
            <template v-else-if="item.quote">
              <b>{{ item.quote.name }}</b> {{ item.quote.text || t('room.picture') }}
            </template>
            <template v-else>{{ t('room.gone') }}</template>
          </component>
          <p v-if="item.hidden" class="text">
            {{ item.hiddenReason ? t('room.hiddenWhy', { reason: item.hiddenReason }) : t('room.hidden') }}
          </p>
          <template v-else>
            <p v-if="missing" class="small quiet">{{ t('room.missing') }}</p>
            <button v-else-if="item.picture" type="button" class="picture" @click="emit('view')">
              <img
                :src="thumbPath(item.picture.media)"
                :alt="t('room.picture')"
                :width="item.picture.w"
                :height="item.picture.h"
                loading="lazy"
                @error="missing = true"
              />
            </button>
            <p v-if="item.good" class="tiny good">{{ t('room.good') }}</p>
            <a
              v-if="item.file"
              :href="mediaPath(item.file.media)"
              :download="item.file.name"
              data-testid="message-file"
              >{{ item.file.name }}</a
            >
            <ClipPlayer v-if="item.clip" :clip="item.clip" :by="nameOf(item)" />
            <p v-if="item.text" class="text"><LinkedText :text="item.text" :mentions="mentions" /></p>
            <p v-if="item.editedAt" class="small quiet" data-testid="message-edited">
              {{ t('room.edited', { t: clock(item.editedAt) }) }}
            </p>
          </template>
        </div>
        <!-- They come later than the words, which do not move for them. -->
        <span v-if="own" class="points tiny quiet">
          <span v-if="points" data-testid="message-points">{{ t('points.earned', { n: points }) }}</span>
        </span>
        <button
          v-if="!item.hidden"
          type="button"
          class="act"
          :class="{ shown: item.file || item.clip }"
          :aria-label="`${t('room.actions')} ${nameOf(item)} ${clock(item.at)}`"
          data-testid="message-actions"
          @click="emit('act')"
        >
          <Icon name="more" />
        </button>
      </div>
      <p
        v-if="own && item.toAll !== 'notified' && callsEverybody(item.text)"
        class="tiny quiet"
        data-testid="message-not-to-all"
      >
        {{ t(`room.toAll.${item.toAll ?? 'notHere'}`) }}
      </p>
      <p v-if="item.hidden && appeal" class="small" role="status">
        <button
          v-if="appeal === 'may'"
          type="button"
          class="link"
          data-testid="message-appeal"
          @click="emit('appeal')"
        >
          {{ t('room.flag.appeal') }}
        </button>
        <span v-else class="quiet">{{
          t(appeal === 'denied' ? 'room.flag.appealDenied' : 'room.flag.appealed')
        }}</span>
      </p>
      <p v-if="!item.hidden && (item.reactions.length || item.replies)" class="under small">
        <button
          v-for="it in item.reactions"
          :key="it.emoji"
          type="button"
          class="chip"
          :aria-pressed="reacted.has(item.seq + it.emoji)"
          :aria-label="`${t(`room.emoji.${it.emoji}`)} ${it.count}`"
          @click="emit('react', it.emoji)"
        >
          {{ it.emoji }} {{ it.count }}
        </button>
        <button
          v-if="item.replies"
          type="button"
          class="link"
          data-testid="message-replies"
          @click="emit('replies')"
        >
          {{ t('room.replies', { n: item.replies }) }}
        </button>
      </p>
    </div>
  </article>
</template>

<style scoped>
.row {
  display: flex;
  flex-wrap: nowrap;
  align-items: flex-start;
  gap: 8px;
}
.row.lead {
  margin-top: 14px;
}
.face,
.face > * {
  flex: none;
  width: var(--face);
  height: auto;
  aspect-ratio: 1;
}
.body {
  display: grid;
  gap: 3px;
  min-width: 0;
}
.who .tag {
  margin-left: 6px;
  padding-block: 0;
}
.who time {
  margin-left: 6px;
}
.line {
  position: relative;
  display: flex;
  align-items: end;
  gap: 8px;
  min-width: 0;
}
.bubble {
  min-width: 0;
}
.trace {
  color: var(--ink-2);
  font-size: 0.9375rem;
}
.text {
  max-width: 40em;
  white-space: pre-wrap;
}
.text :deep(.mention) {
  color: var(--indigo);
}
.good {
  color: var(--pine);
  font-weight: 600;
}
.quote {
  border-left: 3px solid var(--edge);
  border-radius: 0;
  padding: 0 0 0 8px;
  margin-bottom: 4px;
  text-align: start;
  color: var(--ink-2);
  display: -webkit-box;
  -webkit-line-clamp: 2;
  -webkit-box-orient: vertical;
  overflow: hidden;
}
button.quote {
  min-height: 1.5rem;
  max-height: 3.2em;
  line-height: 1.6;
}
.picture {
  display: block;
  padding: 0;
}
.picture img {
  display: block;
  max-width: 100%;
  width: auto;
  height: auto;
  max-height: 220px;
  border-radius: var(--r-m);
  background: var(--sunken);
}
.points {
  flex: none;
  min-width: 3.5rem;
  white-space: nowrap;
}
.act {
  flex: none;
  width: 32px;
  height: 28px;
  margin-top: -6px;
  padding: 0;
  border-radius: var(--r-s);
  /* Not opacity: with it each row is a layer of its own, and all of them are put together anew while the log scrolls. */
  background: none;
  color: transparent;
  line-height: 0;
}
.row:hover .act,
.act:focus-visible {
  background: var(--sunken);
  color: inherit;
}
/* Where a finger holds the message there is no need to see it; keyboards and screen readers still find it. */
@media (hover: none) {
  .act {
    position: absolute;
    inset: 0 0 auto auto;
    pointer-events: none;
  }
  .row:hover .act:not(:focus-visible) {
    background: none;
    color: transparent;
  }
  /* A player or a link may keep the finger for itself. */
  .row .line .act.shown {
    position: static;
    width: 44px;
    height: 44px;
    color: inherit;
    pointer-events: auto;
  }
  .bubble {
    user-select: none;
    -webkit-touch-callout: none;
  }
}
.under {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
.chip {
  min-width: 2.75rem;
  min-height: 2.2rem;
  padding: 1px 10px;
  border: 1px solid transparent;
  border-radius: 16px;
  background: var(--sunken);
}
.chip[aria-pressed='true'] {
  border-color: var(--ink);
}
@media (max-width: 767px) {
  .body {
    max-width: 84%;
  }
  .bubble {
    padding: 8px 12px;
    border-radius: 4px 14px 14px;
    background: var(--surface);
  }
  .own,
  .own .line {
    flex-direction: row-reverse;
  }
  .own .face {
    display: none;
  }
  .own .body {
    justify-items: end;
    max-width: none;
  }
  .points {
    text-align: end;
  }
  .own .bubble {
    border-radius: 14px 4px 14px 14px;
    background: var(--own);
  }
}
/* Beside a mouse the button has a place of its own, so the words get the rest of the line. */
@media (max-width: 767px) and (hover: hover) {
  .body {
    max-width: none;
  }
  .line {
    gap: 4px;
  }
  .act {
    width: 24px;
  }
}
@media (min-width: 768px) {
  .row {
    gap: 12px;
  }
  .row.lead {
    margin-top: 16px;
  }
  .who b {
    color: var(--ink);
    font-size: 0.9375rem;
  }
}
/* As high as large type asks, without pushing the words down. */
.large-type .act {
  margin-top: -1rem;
}
/* Beside a mouse one place is enough: for the points, and for the button while somebody points there. */
@media (min-width: 768px) and (hover: hover) {
  .own .act {
    position: absolute;
    inset: auto 0 0 auto;
  }
  .own:is(:hover, :focus-within) .points {
    color: transparent;
  }
}
/* A mouse needs less than a finger. */
@media (min-width: 1100px) and (hover: hover) {
  :root:not(.large-type) .chip {
    min-height: 1.75rem;
    font-size: 0.8125rem;
  }
}
</style>

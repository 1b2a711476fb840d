<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { lookUp } from '@/shared/pages/namesakes'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { useGet } from '@/shared/reading/useGet'
import { saying } from './api'
import { useChatSearch } from './useChatSearch'

/** Finds messages by words, author and day, each of which can be left out. */
const props = defineProps<{ room: RoomView }>()
const emit = defineEmits<{ close: []; found: [seq: number] }>()
const { t, dayClock } = useFormat()
const author = ref('')
const day = ref('')
const { data: written } = useGet('/api/chats/{id}/authors', () => ({ id: props.room.id }))
const authors = computed(() => inNameOrder(written.value ?? []))
watch(authors, lookUp)
const { word, items, next, failure, more } = useChatSearch(props.room, () => ({
  author: author.value || undefined,
  day: day.value || undefined,
}))
</script>

<template>
  <Sheet class="tall" :title="t('chat.search')" @close="emit('close')">
    <div class="filters">
      <p class="words">
        <input
          v-model="word"
          type="search"
          class="input"
          :placeholder="t('chat.words')"
          :aria-label="t('chat.words')"
          data-testid="chat-search-words"
        />
        <button type="button" class="button bare slim" @click="emit('close')">{{ t('act.close') }}</button>
      </p>
      <Field v-model="author" :label="t('chat.author')" optional testid="chat-search-author">
        <option value="">{{ t('chat.anybody') }}</option>
        <option v-for="it in authors" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
      </Field>
      <Field
        v-model="day"
        :label="t('chat.day')"
        optional
        type="date"
        max="9999-12-31"
        testid="chat-search-day"
      />
    </div>
    <RefusalNote :refusal="failure" />
    <Loading v-if="!items && !failure" :rows="4" />
    <p v-if="items && !items.length" class="quiet" role="status">
      {{ t(next ? 'chat.noHitsYet' : 'chat.noHits') }}
    </p>
    <ul v-if="items?.length" class="list">
      <li v-for="it in items" :key="it.s">
        <button type="button" class="hit" data-testid="chat-hit" @click="emit('found', it.s)">
          <span class="tiny quiet">{{ nameOf(it) }} · {{ dayClock(it.at) }}</span>
          <span class="said">{{ saying(it, t) }}</span>
        </button>
      </li>
    </ul>
    <button v-if="next" type="button" class="button wide" @click="more">{{ t('act.more') }}</button>
  </Sheet>
</template>

<style scoped>
/* The fields stay in place while the results come and go. */
.tall {
  height: 85dvh;
}
.filters {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
  gap: 8px;
}
.words {
  grid-column: 1 / -1;
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
}
.hit {
  width: 100%;
  padding: 0;
  text-align: start;
}
.said {
  display: -webkit-box;
  -webkit-line-clamp: 3;
  -webkit-box-orient: vertical;
  overflow: hidden;
}
</style>

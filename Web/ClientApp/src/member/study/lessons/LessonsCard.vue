<script setup lang="ts">
import { get } from '@/shared/api/http'
import { useNotice } from '@/shared/live/useNotice'
import { usePaged } from '@/shared/reading/usePaged'
import LessonRows from './LessonRows.vue'
import Sending from './Sending.vue'

/** A section of another page: the newest lessons, or all of the member's own. */
const props = defineProps<{ own?: boolean }>()
const { items, next, load, more } = usePaged(
  (_, after) => get(props.own ? '/api/me/lessons' : '/api/lessons', { after }),
  { key: () => props.own },
)
useNotice(['lesson'], load)
</script>

<template>
  <Sending />
  <section class="card stack" data-testid="lessons-card">
    <div class="spread">
      <h2>{{ $t(own ? 'lessons.mine' : 'lessons.title') }}</h2>
      <RouterLink
        class="link"
        :to="own ? '/study/lessons/new' : '/study/lessons'"
        data-testid="study-lessons"
        >{{ $t(own ? 'lessons.record' : 'lessons.all') }}</RouterLink
      >
    </div>
    <LessonRows v-if="items?.length" :lessons="own ? items : items.slice(0, 3)" :own="own" />
    <p v-else-if="items" class="small quiet">{{ $t(own ? 'lessons.noneOwn' : 'lessons.none') }}</p>
    <button v-if="own && next" type="button" class="button slim" @click="more">
      {{ $t('lessons.older') }}
    </button>
  </section>
</template>

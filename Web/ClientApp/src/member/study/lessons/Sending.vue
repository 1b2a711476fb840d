<script setup lang="ts">
import { ref } from 'vue'
import Bar from '@/shared/components/Bar.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useLessonOutbox } from './outbox'

/** The lesson on its way to the hub. Showing this also resumes an upload from an earlier visit. */
const outbox = useLessonOutbox()
const discarding = ref(false)
</script>

<template>
  <section
    v-if="outbox.draft"
    class="card main stack"
    data-testid="lesson-sending"
    :data-waiting="outbox.waiting"
  >
    <h2>{{ outbox.draft.title }}</h2>
    <RefusalNote v-if="outbox.refusal" :refusal="outbox.refusal" />
    <template v-else>
      <Bar :share="outbox.progress" />
      <p class="small quiet" role="status">
        {{
          $t(outbox.waiting ? 'lessons.waiting' : 'lessons.sending', { n: Math.round(outbox.progress * 100) })
        }}
      </p>
    </template>
    <div class="row">
      <RouterLink v-if="outbox.refusal" class="button slim" to="/study/lessons/new">{{
        $t('lessons.edit')
      }}</RouterLink>
      <button type="button" class="button slim" @click="discarding = true">
        {{ $t('lessons.discard') }}
      </button>
    </div>
    <ConfirmSheet
      v-if="discarding"
      :title="$t('lessons.discard')"
      :text="$t('lessons.discardNote')"
      :confirm="$t('lessons.discard')"
      :run="() => ((discarding = false), outbox.discard())"
      @close="discarding = false"
    />
  </section>
</template>

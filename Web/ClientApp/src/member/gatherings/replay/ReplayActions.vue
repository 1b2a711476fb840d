<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { lessonPath } from '@/member/study/lessons/lesson'
import { del, link, post } from '@/shared/api/http'
import type { ReplayView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { useSession } from '@/shared/stores/session'
import ReplayEditing from './ReplayEditing.vue'
import { positionText } from './timeline'

/** Officers download, the lecturer publishes, the chair cuts, and each speaker can withdraw. */
const props = defineProps<{ id: string; replay: ReplayView; topic: string; position: number }>()
const emit = defineEmits<{ changed: []; deleted: [] }>()
const router = useRouter()
const session = useSession()
const lesson = ref({ title: '', from: 0 })

function beginLesson() {
  const from = props.position < props.replay.length ? props.position : 0
  lesson.value = { title: props.topic, from }
}
async function publish() {
  const { id } = await post('/api/gatherings/{id}/replay/lesson', lesson.value, { id: props.id })
  await router.push(lessonPath(id))
}
const withdraw = () => del('/api/gatherings/{id}/replay/own', { id: props.id }).then(() => emit('changed'))
</script>

<template>
  <p class="small quiet">{{ $t('replay.about') }}</p>
  <p v-if="replay.wasCut" class="small" data-testid="replay-was-cut">{{ $t('replay.wasCut') }}</p>
  <div class="row">
    <a
      v-if="replay.mayDownload"
      class="button slim"
      :href="link('/api/gatherings/{id}/replay.opus', { id })"
      download
      data-testid="replay-download"
      >{{ $t('replay.download') }}</a
    >
    <ActButton
      v-if="replay.mayPublish && session.has('study')"
      :label="$t('replay.publish')"
      testid="replay-publish"
      :run="publish"
      @open="beginLesson"
    >
      <p>{{ $t('replay.publishAsk', { from: positionText(lesson.from) }) }}</p>
      <Field v-model="lesson.title" :label="$t('replay.lessonTitle')" limit="ReplayLesson.title" />
    </ActButton>
    <ActButton
      v-if="replay.turns.some((it) => it.own)"
      :label="$t('replay.withdraw')"
      testid="replay-withdraw"
      :run="withdraw"
    >
      <p>{{ $t('replay.withdrawAsk') }}</p>
    </ActButton>
    <ReplayEditing
      v-if="replay.mayCut"
      :id="id"
      :replay="replay"
      :position="position"
      @changed="emit('changed')"
      @deleted="emit('deleted')"
    />
  </div>
</template>

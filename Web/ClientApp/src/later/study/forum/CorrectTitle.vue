<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Topic } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import AmendButton from '@/shared/pages/AmendButton.vue'

/** For the topic's author and its moderators. */
const props = defineProps<{ topic: Topic }>()
const emit = defineEmits<{ done: [] }>()
const title = ref('')
const edit = useEdit({ title: 'forum.newTitle' })

const correct = ({ reason }: { reason: string }) =>
  edit.save({ title: title.value, reason }, (values, was) =>
    post('/api/topics/{id}/title', { ...values, was }, { id: props.topic.id }),
  )
</script>

<template>
  <p class="row">
    <AmendButton
      kind="topicTitle"
      :run="correct"
      @open="title = edit.begin(topic).title"
      @done="emit('done')"
    >
      <p class="quiet">{{ topic.title }}</p>
      <Field
        v-model="title"
        :label="$t('forum.newTitle')"
        limit="CorrectTopicTitle.title"
        testid="topic-title"
      />
    </AmendButton>
  </p>
</template>

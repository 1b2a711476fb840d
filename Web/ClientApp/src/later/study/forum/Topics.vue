<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useOpenPage } from '@/later/services/useOpenPage'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { talkPath } from '@/shared/live/ids'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'

/** 讨论: the topics of the reader's organisations and of all above them, the latest activity first. */
const { t, dayClock } = useFormat()
const router = useRouter()
const list = usePaged((_, after) => get('/api/topics', { after }))
const places = computed(() => list.first.value?.places ?? [])
// Whoever has read on to older topics would lose their place.
useOpenPage(['topics'], list.load)
const form = ref<{ node: string; title: string; text: string }>()

async function open() {
  const { id } = await post('/api/topics', form.value!)
  await router.push(talkPath(id))
}
</script>

<template>
  <ListPage :list="list" :empty="t('forum.none')" :more="t('cases.desk.more')">
    <template #filters>
      <button
        v-if="places.length"
        type="button"
        class="button primary"
        data-testid="topic-new"
        @click="form = { node: places[0]!.id, title: '', text: '' }"
      >
        {{ t('forum.open') }}
      </button>
    </template>
    <template #default="{ items }">
      <ul class="list card">
        <li v-for="it in items" :key="it.id">
          <RouterLink :to="talkPath(it.id)" class="topic" data-testid="topic">
            <b>{{ it.title }}</b>
            <span class="small quiet">{{ it.authorName }} · {{ it.nodeName }}</span>
            <span class="small quiet"
              >{{ t('forum.replies', { n: it.replies }) }} · {{ dayClock(it.activeAt) }}</span
            >
          </RouterLink>
        </li>
      </ul>
    </template>
    <template #below>
      <FormSheet
        v-if="form"
        :title="t('forum.open')"
        :confirm="t('forum.send')"
        testid="topic-send"
        draft
        :run="open"
        @close="form = undefined"
      >
        <Field
          v-model="form.title"
          :label="t('forum.subject')"
          limit="OpenTopic.title"
          testid="topic-title"
        />
        <Field
          v-model="form.text"
          :label="t('forum.text')"
          limit="OpenTopic.text"
          :rows="5"
          testid="topic-text"
        />
        <Field v-model="form.node" :label="t('cases.whoReads')" optional :hint="t('forum.reach')" name="node">
          <option v-for="it in places" :key="it.id" :value="it.id">{{ it.name }}</option>
        </Field>
      </FormSheet>
    </template>
  </ListPage>
</template>

<style scoped>
.topic {
  display: grid;
  color: inherit;
  text-decoration: none;
  overflow-wrap: anywhere;
}
</style>

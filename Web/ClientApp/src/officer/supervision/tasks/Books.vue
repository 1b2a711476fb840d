<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { paged, postsOf, useReload } from '@/officer/supervision/assessment/pages'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { get, post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'

/** The task books that the officer has issued or has a part in. */
const { t, date, term } = useFormat()
const router = useRouter()
const list = usePaged(async (_, from) =>
  paged(await get('/api/task-books', { from: Number(from ?? 0) }), from),
)
useReload(list.load)
const posts = postsOf(['secretary', 'deputy', 'organisation'])
const [opening, title, node] = [ref(false), ref(''), ref([...posts.keys()][0] ?? '')]

async function open() {
  const { id } = await post('/api/nodes/{id}/task-books', { title: title.value }, { id: node.value })
  await router.push(`/org/tasks/${id}`)
}
</script>

<template>
  <ListPage :lead="t('tasks.lead')" :list="list" :empty="t('tasks.none')" :more="t('act.more')">
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="it.id">
          <RouterLink class="link" :to="`/org/tasks/${it.id}`" data-testid="book">{{ it.title }}</RouterLink>
          <p class="small quiet">{{ it.nodeName }} {{ term('role', it.role) }} · {{ date(it.at) }}</p>
        </li>
      </ul>
    </template>
    <template #below>
      <button v-if="posts.size" type="button" class="button" data-testid="book-open" @click="opening = true">
        {{ t('tasks.open') }}
      </button>
      <StepSheet v-if="opening" :title="t('tasks.open')" :run="open" @close="opening = false">
        <Field v-model="title" :label="t('tasks.title')" limit="OpenTaskBook.title" testid="book-title" />
        <Field v-if="posts.size > 1" v-model="node" :label="t('tasks.issuer')" optional>
          <option v-for="[id, name] in posts" :key="id" :value="id">{{ name }}</option>
        </Field>
      </StepSheet>
    </template>
  </ListPage>
</template>

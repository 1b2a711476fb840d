<script setup lang="ts">
import { useTemplateRef } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/shared/api/http'
import ListPage from '@/shared/pages/ListPage.vue'
import { useSession } from '@/shared/stores/session'
import ApplyButton from './ApplyButton.vue'
import MemberPart from './MemberPart.vue'
import PostFacts from './PostFacts.vue'
import { usePages } from './usePages'

/** The public page of posts. With `?post=` it shows one, also after its applications have closed. */
const session = useSession()
const id = useRoute().query.post
const list = usePages(async (skip) =>
  id ? [await get('/api/vacancies/{id}', { id: String(id) })] : get('/api/vacancies', { skip }),
)
const own = useTemplateRef('own')
</script>

<template>
  <ListPage :lead="$t('selections.lead')" :list="list" :empty="$t('selections.none')" :more="$t('act.more')">
    <template #filters><MemberPart v-if="session.state === 'in'" ref="own" /></template>
    <template #default="{ items }">
      <template v-for="it in items" :key="it.id">
        <article v-if="!own?.hasEntered(it.id)" class="card stack" data-testid="vacancy">
          <h2>{{ it.title }}</h2>
          <PostFacts :post="it" />
          <div v-if="it.takesApplications" class="row">
            <ApplyButton :id="it.id" :title="it.title" @done="own?.load()" />
            <RouterLink v-if="session.keeps" class="link" :to="`/org/selections/${it.id}`">{{
              $t('selections.recommend')
            }}</RouterLink>
          </div>
          <p v-else>{{ $t('selections.closed') }}</p>
        </article>
      </template>
    </template>
  </ListPage>
</template>

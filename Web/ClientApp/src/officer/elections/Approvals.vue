<script setup lang="ts">
import { watch } from 'vue'
import Matter from '@/officer/org/Matter.vue'
import { get } from '@/shared/api/http'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useDesk } from '@/shared/stores/desk'

/** What the organisations below are waiting for, oldest first. */
const list = usePaged(async () => ({ items: await get('/api/approvals') }))
const desk = useDesk()
watch(() => desk.matters, list.load)
</script>

<template>
  <ListPage
    v-slot="{ items }"
    :lead="$t('elections.approvalsLead')"
    :list="list"
    :empty="$t('elections.noApprovals')"
  >
    <ul class="card" data-testid="approvals">
      <Matter
        v-for="(it, n) in items"
        :key="n"
        :matter="{ ...it, node: '', count: 1, own: 1, late: 0 }"
        :first="n === 0"
      />
    </ul>
  </ListPage>
</template>

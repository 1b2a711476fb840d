namespace Modules.Supervision;

/// <summary>A branch's duties. No route marks one as done.</summary>
[Tags("Duties")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class DutyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/duty-policy", async (Acting acting, DutyPolicies policies, CancellationToken cancellation) =>
            Answers.Ok(
                new DutyPolicyView((await policies.Versions(cancellation)).All, Rights.AuthorizePolicy(acting) is null)
            )
        );
        api.MapLazyPost("/duty-policy", async (SetDutyPolicy request, Acting acting, DutyPolicies policies) =>
            Answers.Done(await policies.Set(acting, request))
        );
        api.MapLazyGet(
            "/nodes/{id}/this-month",
            async Task<Answer<BranchThisMonth>> (
                string id,
                Acting acting,
                NodeAccess access,
                ThisMonth month,
                CancellationToken cancellation
            ) =>
                await access.OpenAsync(id, acting.Actor, cancellation) is { } place
                && !OutsideTree.IsOutside(place.Node.Path)
                    ? await month.Get(place.Node)
                    : CommonRefusals.NotFound
        );
        api.MapLazyGet("/nodes/{id}/duties", Year).Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/duties/proposal", ([AsParameters] YearCall on, DutyYears years, string? duty) =>
            on.Read<DutyProposal>(async node =>
                await years.Propose(node, duty ?? DutyIds.ThemeDay) is { } proposal
                    ? proposal
                    : DutyRefusals.NoGathering
            )
        );
        api.MapLazyGet(
            "/nodes/{id}/duties/branches",
            (
                [AsParameters] YearCall on,
                BranchTable table,
                string? after,
                int? year,
                CancellationToken cancellation,
                bool help = false
            ) =>
                on.Read<BranchStandings>(async node =>
                    Period.Parse($"{year}") is var period && period is null && year is not null
                        ? CommonRefusals.Invalid
                        : await table.Below(node, help, after, period, cancellation)
                )
        );
        api.MapLazyGet("/nodes/{id}/duties/people", People).Shows(Shown.Attendance, DutyActions.Look);
        api.MapLazyPost(
            "/nodes/{id}/duties/reason",
            async ([AsParameters] YearCall on, ExplainMissed request, DutyYears years) =>
                Answers.Done(await on.Do(node => years.Explain(on.By, node, request)))
        );
        api.MapLazyPost(
            "/nodes/{id}/talks",
            async ([AsParameters] YearCall on, RecordTalk request, PersonalDuties duties) =>
                Answers.Done(await on.Do(node => duties.Talk(on.By, node, request)))
        );
        api.MapLazyPost(
            "/nodes/{id}/activist-reviews",
            async ([AsParameters] YearCall on, ReviewActivist request, PersonalDuties duties) =>
                Answers.Done(await on.Do(node => duties.Review(on.By, node, request)))
        );
        api.MapLazyPost(
                "/me/talks/{id}/deny",
                async (string id, DenyTalk request, Acting acting, PersonalDuties duties) =>
                    Answers.Done(await duties.Deny(acting, id, request))
            )
            .AlwaysOn();
        api.MapLazyPost(
            "/nodes/{id}/talks/withdraw",
            async ([AsParameters] YearCall on, WithdrawTalk request, DutyAmendments amendments) =>
                Answers.Done(await on.Do(node => amendments.Withdraw(on.By, node, request)))
        );
        api.MapLazyPost(
            "/nodes/{id}/activist-reviews/withdraw",
            async ([AsParameters] YearCall on, WithdrawReview request, DutyAmendments amendments) =>
                Answers.Done(await on.Do(node => amendments.Withdraw(on.By, node, request)))
        );
        api.MapLazyPost(
            "/nodes/{id}/duties/reason/withdraw",
            async ([AsParameters] YearCall on, WithdrawMissedReason request, DutyAmendments amendments) =>
                Answers.Done(await on.Do(node => amendments.Withdraw(on.By, node, request)))
        );
    }

    private static async Task<Answer<DutyYear>> Year(
        [AsParameters] YearCall on,
        DutyYears years,
        StatisticsAccess figures,
        int? year
    )
    {
        if (await on.Door.OpenOnRecordAsync(on.Id, on.By, default) is { Node.EndedAt: not null } ended)
        {
            return Rights.IsOfficerOf(ended.Actor, ended.Node.Path)
                ? await Read(ended.Actor, ended.Node)
                : CommonRefusals.NotFound;
        }

        return
            await figures.OpenAsync(on.Id, on.By.Actor.Member, Line.Sector, default)
                is { Officer: true, Names: false } sector
            ? await Read(on.By, sector.Node)
            : await on.Read(node => Read(on.By, node));

        async Task<Answer<DutyYear>> Read(Actor reader, NodeRow node) =>
            await years.Read(reader, node, year) is { } view ? view : CommonRefusals.Invalid;
    }

    private static Task<Answer<DutyPerson[]>> People(
        [AsParameters] YearCall on,
        PersonalDuties duties,
        Showing showing,
        string? duty
    ) =>
        on.Read<DutyPerson[]>(async node =>
        {
            if (
                (
                    Rights.AuthorizePersonnel(on.By, node.Path)
                    ?? (duty is null or DutyIds.Talks or DutyIds.Reviews ? null : CommonRefusals.Invalid)
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            var people = await duties.GetAll(node, duty ?? DutyIds.Talks, on.By.Actor.Member);
            return showing.WithAccessLog(
                people.OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal).ToArray(),
                node.Id,
                duty ?? DutyIds.Talks
            );
        });
}

/// <summary>A call about an organisation of the tree, by an officer of it or of a level above.</summary>
internal sealed record YearCall(string Id, Acting By, NodeAccess Door)
{
    public async Task<Answer<T>> Read<T>(Func<NodeRow, Task<Answer<T>>> read)
        where T : class
    {
        var (refusal, node) = await Open();
        return refusal is null ? await read(node!) : refusal;
    }

    public async Task<Refusal?> Do(Func<NodeRow, Task<Refusal?>> command)
    {
        var (refusal, node) = await Open();
        return refusal ?? await command(node!);
    }

    public async Task<(Refusal? Refusal, NodeRow? Node)> Open() =>
        await Door.OpenAsync(Id, By.Actor, default) is not { Node: var node } || OutsideTree.IsOutside(node.Path)
            ? (CommonRefusals.NotFound, null)
            : (Rights.IsOfficerOf(By, node.Path) ? null : RightRefusals.OfficerOnly, node);
}

/// <summary>Every version of the list of duties, the oldest first.</summary>
internal sealed record DutyPolicyView(DutyPolicy[] Versions, bool MayChange);

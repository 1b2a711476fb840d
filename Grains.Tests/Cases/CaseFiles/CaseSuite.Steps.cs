using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    [Fact]
    public async Task An_answer_is_complete_and_is_amended_only_by_a_new_version()
    {
        var id = await FileAsync();
        Assert.Equal(CaseRefusals.MovedOn, await TryAsync(_secretary, id, CaseStep.Answer));
        await TakeAsync(_secretary, id, CaseStep.Accept);
        Assert.Equal(
            CaseRefusals.Answer,
            await TryAsync(_secretary, id, CaseStep.Answer, answer: Written with { Rule = " " })
        );
        Assert.Equal(CaseRefusals.DeskOnly, await TryAsync(_member, id, CaseStep.Answer));

        await AnswerAsync(_secretary, id);
        Assert.Null(await TryAsync(_secretary, id, CaseStep.Answer, answer: Written with { Decision = "下周一办理" }));

        Assert.Equal(
            [(1, "同意办理", "李书记"), (2, "下周一办理", "李书记")],
            (await ViewAsync(id)).Answers.Select(static it => (it.Version, it.Decision, it.OfficerName))
        );
        Assert.Equal(CaseRefusals.MovedOn, await TryAsync(_member, id, CaseStep.Withdraw));
        Assert.Equal(CaseRefusals.FilerOnly, await TryAsync(_secretary, id, CaseStep.Solved));
        await TakeAsync(_member, id, CaseStep.Solved);
        Assert.Equal(CaseEnding.Solved, (await ViewAsync(id)).Summary.Ending);
    }

    [Fact]
    public async Task Declining_needs_a_reason_and_names_who_is_responsible()
    {
        var id = await FileAsync();

        Assert.Equal(CaseRefusals.Decline, await TryAsync(_secretary, id, CaseStep.Decline));
        Assert.Equal(
            CaseRefusals.Decline,
            await _cases.Take(
                CaseCaller.From(_secretary),
                id,
                new TakeCaseStep(NewId, CaseStep.Decline, "不归我们管", null, null, null)
            )
        );
        await TakeAsync(_secretary, id, CaseStep.Decline, "不归我们管");

        var view = await ViewAsync(id);
        Assert.Equal(
            (CaseEnding.Declined, "街道办", "不归我们管"),
            (view.Summary.Ending, view.Entries[^1].Word, view.Entries[^1].Text)
        );
    }

    [Fact]
    public async Task Not_solved_reopens_a_case_once_and_then_sends_it_up_once()
    {
        var id = await FileAsync();
        var seen = new List<(CaseState, string, CaseEnding?)>();

        foreach (var officer in new[] { _secretary, _secretary, _above })
        {
            await AnswerAsync(officer, id);
            await TakeAsync(_member, id, CaseStep.Unsolved);
            var summary = (await ViewAsync(id)).Summary;
            seen.Add((summary.State, summary.NodeName, summary.Ending));
        }

        Assert.Equal(
            [
                (CaseState.Accepted, "人事", null),
                (CaseState.Filed, "机关", null),
                (CaseState.Closed, "机关", CaseEnding.Unsolved),
            ],
            seen
        );
    }

    [Fact]
    public async Task Of_two_officers_at_once_the_first_has_the_case()
    {
        var id = await FileAsync();

        var refusals = await Task.WhenAll(
            TryAsync(_secretary, id, CaseStep.Accept),
            TryAsync(_deputy, id, CaseStep.Accept)
        );

        Assert.Equal(CaseRefusals.Taken, Assert.Single(refusals, static it => it is not null));
        var view = await ViewAsync(id);
        Assert.Equal((refusals[0] is null ? "李书记" : "周副书记", EndOf(10, 10)), (view.Summary.Officer, view.DueAt));
    }

    [Fact]
    public async Task An_officer_who_leaves_the_post_loses_sight_at_once_and_the_case_returns_to_the_desk()
    {
        var id = await FileAsync();
        await TakeAsync(_deputy, id, CaseStep.Accept);

        await EndOfficeAsync(_deputy, _deputy);

        Assert.Equal(CommonRefusals.NotFound, await TryAsync(_deputy, id, CaseStep.Answer));
        Assert.Equal((false, null), (await SeesAsync(_deputy, id), (await ViewAsync(id)).Summary.Officer));
        await AnswerAsync(_secretary, id);
    }

    [Fact]
    public async Task Nobody_handles_their_own_case_or_one_that_names_them()
    {
        var own = await FileAsync(actor: _secretary);
        var naming = await FileAsync(Filing(text: "李书记和周副书记都不签字"));

        Assert.Equal(CaseRefusals.DeskOnly, await TryAsync(_secretary, own, CaseStep.Accept));
        Assert.Equal((false, true), (await SeesAsync(_secretary, own), await SeesAsync(_deputy, own)));
        Assert.Equal((false, true), (await SeesAsync(_secretary, naming), await SeesAsync(_above, naming)));
        Assert.Equal(CaseRefusals.NoDesk, (await TryFileAsync(Filing(at: _root, text: "孙书记、吴副书记"))).Refusal);
    }

    [Fact]
    public async Task If_the_filer_moves_the_case_stays_and_the_new_branch_does_not_see_it()
    {
        var (id, other) = (await FileAsync(), Node(_committee, "财务", NodeKind.Branch));
        await WriteAsync(RosterPlan.Empty with { Nodes = [other] });
        var secretary = (await PeopleAsync(("郑书记", other, Role.Secretary)))[0];

        await hub.Database.Execute($"update member set node = {other.Id} where id = {_member.Member}");
        await TakeAsync(await AnewAsync(_member), id, CaseStep.Withdraw);

        Assert.Equal((true, false), (await SeesAsync(_secretary, id), await SeesAsync(secretary, id)));
        Assert.Empty(await AuditAsync(secretary, other));
    }

    [Fact]
    public async Task A_retry_gives_one_case_and_a_person_has_at_most_5_open_ones_of_a_kind()
    {
        var request = NewId;
        var twice = await Task.WhenAll(
            TryFileAsync(Filing(), request: request),
            TryFileAsync(Filing(), request: request)
        );
        var more = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => TryFileAsync(Filing())));

        Assert.Equal(IdOf(twice[0]), IdOf(twice[1]));
        Assert.Equal(
            (4, 4),
            (more.Count(static it => it.Refusal is null), more.Count(static it => it.Refusal == CaseRefusals.CasesOpen))
        );
        await TakeAsync(_member, twice[0].Result, CaseStep.Withdraw);
        Assert.Equal(CaseRefusals.Text, (await TryFileAsync(Filing(text: new string('长', 4_001)))).Refusal);
        await FileAsync(Filing(text: new string('长', 4_000)));
    }

    [Fact]
    public async Task Every_text_is_read_by_its_readers_alone()
    {
        var other = new CaseParty("employer", PartyRole.Party, "氪空间")
        {
            Secret = CaseCaller.SecretOf(NewId + "code"),
        };
        var id = await FileAsync(
            Filing() with
            {
                Parties = [CaseParty.From(_member) with { IsUnnamed = true }, other],
            }
        );
        Assert.Null(await _cases.Act(CaseCaller.From(_secretary), id, NewId, "send", static file =>
            {
                var refusal = file.Handle();
                file.Assign(new CaseParty("fire", PartyRole.Consulted, "消防"), Limit.WorkingDays(2), "给消防");
                return Task.FromResult(refusal ?? new Changes());
            }));
        await TakeAsync(_member, id, CaseStep.Write, "背靠背", CaseParty.Filer);
        await TakeAsync(_secretary, id, CaseStep.Write, "内部", Readers.Desk);
        await TakeAsync(_secretary, id, CaseStep.Write, "给企业", other.Side);
        Assert.Equal(CaseRefusals.Readers, await TryAsync(_member, id, CaseStep.Write, "冒充", other.Side));
        await AnswerAsync(_secretary, id);

        var (employer, agency) = (
            CaseView.From((await _cases.Open(CaseCaller.For(other.Side), id))!),
            CaseView.From((await _cases.Open(CaseCaller.For("fire"), id))!)
        );

        Assert.Equal(["想办装修许可", "给消防", "背靠背", "内部", "给企业"], Texts(await ViewAsync(id, _secretary)));
        Assert.Equal(["想办装修许可", "背靠背"], Texts(await ViewAsync(id)));
        Assert.Equal(["想办装修许可", "给企业"], Texts(employer));
        Assert.Equal(["给消防"], Texts(agency));
        Assert.DoesNotContain(
            "王小明",
            new[] { employer, agency }.SelectMany(static it =>
                it.Entries.Select(static entry => entry.Author).Concat(it.Parties.Select(static party => party.Name))
            )
        );
        Assert.Equal(
            ("", 0, EndOf(10, 9)),
            (agency.Summary.Subject, agency.Answers.Length, Assert.Single(agency.Summary.Parts).DueAt)
        );

        static IEnumerable<string> Texts(CaseView view) =>
            view.Entries.Select(static it => it.Text).Where(static it => it.Length > 0);
    }

    [Fact]
    public async Task Somebody_without_an_account_takes_part_by_code()
    {
        var code = NewId;
        var id = await FileAsync(
            Filing() with
            {
                Parties =
                [
                    new CaseParty(CaseParty.Filer, PartyRole.Owner, "陈先生") { Secret = CaseCaller.SecretOf(code) },
                ],
            },
            _secretary
        );
        await AnswerAsync(_secretary, id);

        var (found, by) = (await _cases.ByCode(code))!;

        Assert.Null(await _cases.Take(by, found, new TakeCaseStep(NewId, CaseStep.Solved, null, null, null, null)));
        Assert.Equal("陈先生", (await ViewAsync(id, _secretary)).Entries[^1].Author);
        Assert.Null(await _cases.ByCode(NewId));
    }

    [Fact]
    public async Task The_desks_list_has_the_earliest_deadline_first()
    {
        string[] ids =
        [
            await FileAsync(Filing() with { Limit = Limit.Months(1) }),
            await FileAsync(),
            await FileAsync(Filing() with { Limit = Limit.CalendarDays(2) }),
        ];

        Assert.Equal(
            [ids[2], ids[1], ids[0]],
            (await _desk.List(_secretary, false, null)).Items.Select(static it => it.Id)
        );
        Assert.Equal(
            [ids[0]],
            (await _desk.List(_secretary, false, $"{EndOf(10, 10).ToUnixTimeMilliseconds()}.{ids[1]}")).Items.Select(
                static it => it.Id
            )
        );
    }
}

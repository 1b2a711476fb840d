using Grains.Tests.Support;
using Modules.Cases;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

/// <summary>What a new post, and a code that an officer has seen, open of questions and cases.</summary>
public abstract partial class CaseSuite
{
    [Fact]
    public async Task A_new_officer_reads_an_earlier_question_only_once_the_member_agrees()
    {
        var (id, other) = (await QuestionAsync(), await QuestionAsync());
        MoveTo(9, 30, 11);
        var newcomer = (await PeopleAsync(("郑委员", _branch, Role.CommitteeMember)))[0];
        var device = await Core.Node.UpAsync(hub.Grains, newcomer.Member);
        Assert.False(await ReadsQuestionAsync(newcomer, id));
        Assert.Equal(CommonRefusals.NotFound, await SubmitAsync(id, new TakeInHand(newcomer)));
        Assert.Equal(ConsultationRefusals.Officer, await SubmitAsync(id, new HandOver(_secretary, newcomer.Member)));
        Assert.Null(await SubmitAsync(id, new Say(_member, NewId, "还有一事", null)));
        await device.HeardNothingAsync();
        Assert.Equal(
            newcomer.Member,
            Assert.Single((await Questions.Parties((await Questions.Find(id))!, Now)).Newcomers).Member
        );

        var sharing = Get<ConsultationSharing>();
        Assert.Equal(ConsultationRefusals.MemberOnly, await sharing.Share(_secretary, id, new(NewId, newcomer.Member)));
        Assert.Equal(ConsultationRefusals.Reader, await sharing.Share(_member, id, new(NewId, _above.Member)));
        Assert.Null(await sharing.Share(_member, id, new(NewId, newcomer.Member)));
        Assert.Equal(
            (true, false),
            (await ReadsQuestionAsync(newcomer, id), await ReadsQuestionAsync(newcomer, other))
        );
        Assert.True(await ReadsQuestionAsync(newcomer, await QuestionAsync()));

        await NewCodeAsync(newcomer, _above);
        Assert.False(await ReadsQuestionAsync(newcomer, id));
    }

    [Fact]
    public async Task An_officer_whom_a_superior_imported_reads_nothing_private_until_somebody_else_confirms_them()
    {
        var earlier = await QuestionAsync();
        var invented = await ImportedAsync(_branch, Role.Discipline);
        var (later, filed) = (await QuestionAsync(), await FileAsync());
        Assert.Equal((false, false, false), await OpensAsync());
        var (refusal, _) = await Get<ReaderKeys>()
            .Set(invented.Member, "session", "a long enough passphrase", null, anew: false);
        Assert.Equal(DisclosureRefusals.Unconfirmed, refusal);

        await ConfirmAccountAsync(invented, _secretary);
        Assert.Equal((false, true, true), await OpensAsync());

        async Task<(bool, bool, bool)> OpensAsync() =>
            (
                await ReadsQuestionAsync(invented, earlier),
                await ReadsQuestionAsync(invented, later),
                await SeesAsync(invented, filed)
            );
    }

    [Fact]
    public async Task A_first_committee_answers_only_those_who_were_imported_with_it_and_nobody_after_a_reset()
    {
        _branch = Node(_committee, "新支部", NodeKind.Branch);
        await WriteAsync(RosterPlan.Empty with { Nodes = [_branch] });
        _member = (await PeopleAsync(("冯小雨", _branch, null)))[0];
        var along = Scene.Person(_branch.Id, "冯小雪");
        var secretary = await ImportedAsync(_branch, Role.Secretary, along);
        Assert.False(await ReadsQuestionAsync(secretary, await QuestionAsync()));
        _member = (await Get<IOrganisationStore>().Actor(along.Id, default))!;
        var id = await QuestionAsync();
        Assert.True(await ReadsQuestionAsync(secretary, id));

        await NewCodeAsync(secretary, _above);
        Assert.Equal(
            (false, false),
            (await ReadsQuestionAsync(secretary, id), await ReadsQuestionAsync(secretary, await QuestionAsync()))
        );
    }

    [Fact]
    public async Task A_members_new_code_opens_only_the_threads_that_its_issuer_reads_anyway()
    {
        var (question, filed) = (await QuestionAsync(), await FileAsync(Filing(text: "李书记不给办")));
        await NewCodeAsync(_member, _secretary);
        Assert.Equal((true, false, 0), await OpensAsync());
        await NewCodeAsync(_member, _above);
        Assert.Equal((false, false, 0), await OpensAsync());

        await ConfirmAccountAsync(_member, _deputy);
        Assert.Equal((true, true, 1), await OpensAsync());

        async Task<(bool, bool, int)> OpensAsync() =>
            (
                await ReadsQuestionAsync(_member, question),
                await _cases.Open(CaseCaller.From(_member), filed) is not null,
                await Get<MyDataQueries>()
                    .ReadAsync(Get<MyDataQueries>().Parts.Single(static it => it.Key == "caseTexts"), _member.Member)
                    .CountAsync() - 1
            );
    }

    [Fact]
    public async Task An_officer_gains_nothing_by_appointing_somebody_whose_declaration_they_accepted()
    {
        var declared = (await PeopleAsync(("郑委员", _branch, null)))[0];
        await hub.Database.Execute(
            $"""
            insert into organisation_change (at, kind, subject, version, cause, source, actor, to_node, to_category, to_relation)
            values ({Now}, 'Standing', {declared.Member}, 0, 'declared', '', {_above.Member}, {_branch.Id}, 'Full', 'Registered')
            """
        );
        MoveTo(9, 30, 11);
        Assert.Null(
            await Get<OfficeService>()
                .Appoint(_above, _branch.Id, new(NewId, declared.Member, Role.Deputy, 3, "届中调整"))
        );
        Assert.False(await ReadsQuestionAsync(await AnewAsync(declared), await QuestionAsync()));
    }

    [Fact]
    public async Task An_upgrade_leaves_everybody_the_threads_that_they_had()
    {
        var (question, filed) = (await QuestionAsync(), await FileAsync());
        var officer = await ImportedAsync(_branch, Role.Deputy);
        await NewCodeAsync(_member, _above);

        var program = typeof(Platform.Storage.HubDatabase).Assembly;
        var name = program
            .GetManifestResourceNames()
            .Single(static it => it.EndsWith("_thread_readers.sql", StringComparison.Ordinal));
        using var migration = new StreamReader(program.GetManifestResourceStream(name)!);
        using (var lease = await hub.Database.WriteAsync(default))
        {
            await Dapper.SqlMapper.ExecuteAsync(
                lease.Connection,
                $"drop table thread_reader; {await migration.ReadToEndAsync()}"
            );
        }

        Assert.Equal(
            (true, true, true),
            (
                await ReadsQuestionAsync(officer, question),
                await SeesAsync(officer, filed),
                await ReadsQuestionAsync(_member, question)
            )
        );
    }

    private async Task<bool> ReadsQuestionAsync(Actor reader, string id)
    {
        var opens = await Questions.Open(reader, id, default) is not null;
        var listed = await (
            reader == _member
                ? Questions.OfMember(reader.Member)
                : Questions.OfDesk([_branch.Id], reader.Member, closed: false)
        );
        Assert.Equal(opens, listed.Any(it => it.Id == id));
        return opens;
    }

    /// <summary>The committee's secretary imports an officer, and somebody uses the code.</summary>
    private async Task<Actor> ImportedAsync(RosterNode node, Role role, params RosterMember[] along)
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var person = Scene.Person(node.Id, "郑某") with { CredentialHash = "code", MustChange = true };
        await new RosterWriter(hub.Database, hub.Clock).ImportAsync(
            new([], [person, .. along], [new(person.Id, role, node.Id)]),
            new RosterAct(_above.Member)
        );
        await Get<AccountService>().Change(person.Id, "code", "password", "", default);
        return (await Get<IOrganisationStore>().Actor(person.Id, default))!;
    }

    private async Task NewCodeAsync(Actor account, Actor issuer)
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await Get<AccountService>()
            .Reset(account.Member, "code", new(Now, issuer.Member, AccountActions.Code, account.Member, ""), default);
        await Get<AccountService>().Change(account.Member, "code", "password", "", default);
    }

    /// <summary>This tree keeps no books.</summary>
    private async Task ConfirmAccountAsync(Actor account, Actor actor)
    {
        Assert.Single(await ((IWorklistSource)Get<DuesOverviews>()).GetWorkItems(actor, Now, default));
        var check = (await Get<DuesOverviews>().Read(actor, _branch.Id, null))!.Worklist.Requests.Single(it =>
            it.Member == account.Member
        );
        Assert.Equal(CommonRefusals.NotFound, await Get<DuesRequests>().Decide(_above, check.Id, new(NewId, true)));
        Assert.Null(await Get<DuesRequests>().Decide(actor, check.Id, new(NewId, true)));
    }
}

using Grains.Tests.Organisation;
using Modules.Registry;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Supervision;

public abstract partial class ContactSuite
{
    private ContractService Filings => Get<ContractService>();

    [Fact]
    public async Task Until_the_level_above_answers_a_filing_neither_post_nor_declaration_ends_because_of_it()
    {
        var number = await hub.Database.First<string>($"select number from member where id = {_secretary.Member}");
        var declaration = (
            await _tree.DoAsync(
                new Asked(_enterprise, new DeclareMember(Request, _secretary.Name, Category.Full, number))
            )
        ).Id;
        Task<Refusal?> Dismiss(Actor actor) =>
            Get<OfficeService>()
                .End(actor, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary, "合同解除"));
        async Task<Refusal?> Withdraw() =>
            (
                await Get<EnterpriseService>()
                    .Withdraw(Committee, _enterprise, new WithdrawMember(Request, declaration))
            ).Refusal;

        Assert.Null(await FileAsync());
        Assert.Equal([ContactNews.ContractFiled], await NewsAsync(_secretary));
        var filing = Assert.Single(await Filings.GetAll(_secretary, 0)).Filing;
        Assert.Equal((false, Get<WorkingDays>().EndOf(filing.At, 10)), (filing.Late, filing.DueAt));
        Assert.Equal(filing.DueAt, Assert.Single(await DeskAsync<ContractService>(Committee)).Due);
        Assert.Empty(await DeskAsync<ContractService>(_secretary));
        Assert.Equal((ContractRefusals.Hold, ContractRefusals.Hold), (await Dismiss(Committee), await Withdraw()));

        // No clock decides about a post.
        hub.Clock.Advance(TimeSpan.FromDays(30));
        Assert.Equal(ContractRefusals.Hold, await Dismiss(Committee));

        Assert.Equal(
            ContractRefusals.Own,
            await Filings.Answer(_secretary, filing.Id, new AnswerContract(Request, false, null))
        );
        Assert.Equal(
            CommonRefusals.NotFound,
            await Filings.Answer(_stranger, filing.Id, new AnswerContract(Request, false, null))
        );
        Assert.Equal(
            ContractRefusals.Answer,
            await Filings.Answer(Committee, filing.Id, new AnswerContract(Request, true, " "))
        );
        Assert.Null(await Filings.Answer(Committee, filing.Id, new AnswerContract(Request, false, null)));
        Assert.Equal(
            ContractRefusals.Answered,
            await Filings.Answer(_head, filing.Id, new AnswerContract(Request, true, "不同意"))
        );
        Assert.Equal(Committee.Name, Assert.Single(await Filings.GetAll(_head, 0)).AnsweredBy);
        Assert.Empty(await DeskAsync<ContractService>(Committee));
        Assert.Equal((null, null), (await Dismiss(Committee), await Withdraw()));
    }

    [Fact]
    public async Task A_filing_holds_a_move_to_another_job_but_not_an_end_for_another_cause()
    {
        var (transfers, id, deputy) = (
            Get<TransferService>(),
            Ids.New("t-"),
            await PersonAsync(_branch, "副书记", Role.Deputy)
        );
        Assert.Null(
            await transfers.Begin(
                _secretary,
                new BeginTransfer(Request, id, _stranger.Node, "", TransferReason.Work, "", true)
            )
        );
        Assert.Null(await FileAsync());
        Assert.Equal(
            ContractRefusals.Hold,
            await transfers.Do(deputy, id, new AdvanceTransfer(Request, TransferState.Submitted, null, null))
        );

        Assert.Null(
            await Get<OfficeService>()
                .End(
                    Committee,
                    _branch.Id,
                    new EndOffice(Request, _secretary.Member, Role.Secretary, "违纪", OtherCause: true)
                )
        );
        Assert.Equal(
            Committee.Member,
            await hub.Database.First<string>(
                $"select actor from audit where action = {ContractActions.OtherCause} and subject = {_secretary.Member}"
            )
        );
    }

    [Fact]
    public async Task A_change_filed_late_is_marked_and_the_same_clock_runs()
    {
        var own = new FileOwnContract(Request, new ContractChange(ContractKind.Change, Today.AddDays(-3), "调岗"));
        Assert.Equal(ContractRefusals.Secretary, await Filings.File(Committee, own));
        var twice = await Task.WhenAll(
            Filings.File(_secretary, own),
            Filings.File(_secretary, own with { RequestId = Request })
        );
        Assert.Equal([ContractRefusals.Filed], twice.OfType<Refusal>());
        var filing = Assert.Single(await Filings.GetAll(Committee, 0)).Filing;
        Assert.Equal((true, Get<WorkingDays>().EndOf(filing.At, 10)), (filing.Late, filing.DueAt));

        Assert.Empty(await Filings.GetAll(await ContactAsync()));
        Assert.Empty(await Filings.GetAll(_stranger, 0));
        Assert.Empty(await Filings.GetAll(await PersonAsync(_branch, "副书记", Role.Deputy), 0));
    }

    [Fact]
    public async Task An_employer_cannot_find_out_who_is_secretary_or_hold_the_post_of_anothers_employee()
    {
        Assert.Equal((null, null), (await FileAsync("林书记"), await FileAsync("别处书记")));
        var seen = await Filings.GetAll(await ContactAsync());
        Assert.Single(
            seen.Select(static it => it with { Id = "", Named = "", At = default, DueAt = default }).Distinct()
        );
        Assert.Equal([null, "林书记"], (await Filings.GetAll(Committee, 0)).Select(static it => it.Secretary).Order());
        Assert.Empty(await NewsAsync(_stranger));

        var joint = await _tree.Scene.NodeAsync(_tree.Root, "联合党支部", NodeKind.JointBranch);
        var (secretary, employer, neighbour) = (
            await PersonAsync(joint, "联合书记", Role.Secretary),
            await EnterpriseAsync(joint, UnitCover.Joint),
            await EnterpriseAsync(joint, UnitCover.Joint)
        );
        await hub.Database.Execute(
            $"insert into enterprise_member (id, enterprise, name, category, member, at) values ({Ids.New("d-")}, {employer}, '联合书记', 'Full', {secretary.Member}, 0)"
        );
        Assert.Null(await FileAsync("联合书记", await LinkAsync(neighbour)));
        Assert.Empty(await NewsAsync(secretary));
        Assert.Null(await FileAsync(null, await LinkAsync(employer)));
        Assert.Equal([ContactNews.ContractFiled], await NewsAsync(secretary));

        // The same person keeps their filings with a new link; a successor starts without them.
        await RevokeLinkAsync();
        _link = await LinkAsync(_enterprise);
        Assert.Equal(2, (await Filings.GetAll(await ContactAsync())).Length);
        await RevokeLinkAsync();
        Assert.Empty(await Filings.GetAll(await ContactAsync(await LinkAsync(_enterprise, "新来的"))));
    }

    [Fact]
    public async Task An_employee_who_is_not_secretary_reads_the_filing_that_names_them_but_it_holds_nothing_and_namesakes_read_none()
    {
        var (deputy, namesake) = (await PersonAsync(_branch, "周敏", Role.Deputy), await PersonAsync(_branch, "王伟"));
        await PersonAsync(_branch, "王伟");
        Assert.Equal((null, null), (await FileAsync("周敏"), await FileAsync("王伟")));

        var line = Assert.Single(await Filings.GetAll(deputy, 0));
        Assert.Equal(("周敏", null, true, false), (line.Filing.Named, line.Secretary, line.IsOwn, line.MayAnswer));
        Assert.Equal([ContactNews.ContractFiled], await NewsAsync(deputy));
        Assert.Empty(await Filings.GetAll(namesake, 0));
        Assert.Null(
            await Get<OfficeService>()
                .End(Committee, _branch.Id, new EndOffice(Request, deputy.Member, Role.Deputy, "合同解除"))
        );
    }

    [Fact]
    public async Task A_filing_does_not_keep_the_secretary_from_resigning()
    {
        Assert.Null(await FileAsync());
        Assert.Null(
            await Get<OfficeService>()
                .End(_secretary, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary))
        );
        Assert.Equal(
            "resigned",
            await hub.Database.First<string>($"select ended_why from office where member = {_secretary.Member}")
        );
        Assert.Single(await DeskAsync<ContractService>(Committee));
    }

    [Fact]
    public async Task A_new_policy_leaves_a_running_clock_alone()
    {
        var policies = Get<ContactPolicies>();
        async Task<Refusal?> Set(Actor actor, int days, DateOnly since) =>
            await policies.Set(
                actor,
                new SetContactPolicy(
                    Request,
                    (await policies.Versions())[0].Version,
                    60,
                    days,
                    "提速",
                    "区委 12 号文",
                    since
                )
            );
        Assert.Equal(RightRefusals.PolicyOnly, await Set(Committee, 5, Today));
        Assert.Null(await Set(_head, 5, Today.AddDays(2)));
        Assert.Null(await FileAsync());
        hub.Clock.Advance(TimeSpan.FromDays(2));
        Assert.Null(await FileAsync());
        var filings = await Filings.GetAll(await ContactAsync());
        Assert.Null(await Set(_head, 10, Today));
        Assert.Equal(
            [Get<WorkingDays>().EndOf(filings[0].At, 5), Get<WorkingDays>().EndOf(filings[1].At, 10)],
            filings.Select(static it => it.DueAt)
        );
    }

    private Task<Refusal?> FileAsync(string? name = null, string? link = null) =>
        Filings.File(
            new FileContract(
                Request,
                link ?? _link,
                name,
                new ContractChange(ContractKind.Dismissal, Today.AddDays(20), "部门撤销")
            )
        );
}

using Grains.Tests.Support;
using Modules.Cases;
using Modules.Services;
using Platform.Core;

namespace Grains.Tests.Cases;

/// <summary>办事. The directory is that of 机关, whose secretary is the broker.</summary>
public abstract partial class CaseSuite
{
    private Brokering Broker => Get<Brokering>();

    [Fact]
    public async Task A_permit_filed_on_Monday_with_a_yes_on_Monday_conditions_on_Tuesday_and_a_yes_on_Wednesday_is_answered_on_day_2_of_3()
    {
        MoveTo(10, 12, 9, 10);
        var (id, bodies) = await BrokerPermitAsync();
        var view = await RequestAsync(id);
        Assert.Equal(EndOf(10, 15), view.Summary.NextAt);
        Assert.Equal([EndOf(10, 14), EndOf(10, 14), EndOf(10, 14)], view.Summary.Parts.Select(static it => it.DueAt));

        Assert.Null(await SayAsync(bodies[0], id, PartAnswer.Yes));
        MoveTo(10, 13);
        Assert.Null(await SayAsync(bodies[1], id, PartAnswer.YesIf, "喷淋头不得遮挡"));
        Assert.Equal(ServiceRefusals.PartsDisagree, await DecideAsync(id));
        MoveTo(10, 14, 16, 30);
        Assert.Null(await SayAsync(bodies[2], id, PartAnswer.Yes));
        Assert.Null(await DecideAsync(id));

        Assert.Equal(
            (2, 3),
            await Broker.Read(CaseCaller.From(_member), id) is { } read ? (read.AnsweredOn, read.Days) : default
        );
        Assert.Equal("同意办理\n消防：喷淋头不得遮挡", (await RequestAsync(id)).Answers.Single().Decision);
        Assert.Empty((await Get<AgencyParts>().Get(bodies[0])).Parts);
        Assert.Equal(CaseRefusals.MovedOn, await SayAsync(bodies[0], id, PartAnswer.No, "改主意了"));
    }

    [Fact]
    public async Task An_agency_reads_only_what_was_written_for_it_and_the_name_only_where_the_filer_ticks_it()
    {
        var (id, bodies) = await BrokerPermitAsync();
        Assert.Null(await SayAsync(bodies[1], id, PartAnswer.No, "通道太窄"));
        Assert.Null(await SayAsync(bodies[0], id, null, "几点进场？"));
        Assert.Null(await StepAsync(_above, id, CaseStep.Write, "晚上七点", bodies[0].Agency));
        Assert.Null(await StepAsync(_member, id, CaseStep.Write, "谢谢", Readers.All));
        Assert.Equal(
            ServiceRefusals.PartNamed,
            await StepAsync(_above, id, CaseStep.Write, "请联系王小明", bodies[0].Agency)
        );
        Assert.Equal(
            ServiceRefusals.PartNamed,
            await StepAsync(_above, id, CaseStep.Write, "请联系王 小明", bodies[0].Agency)
        );
        Assert.Equal(
            ServiceRefusals.PartNamed,
            await Broker.Send(_above, id, new SendParts(NewId, [bodies[1].Agency], "王小明改了图纸"))
        );

        var part = Assert.Single((await Get<AgencyParts>().Get(bodies[0])).Parts);
        Assert.Equal(["三层加隔断", "几点进场？", "晚上七点"], part.Texts.Select(static it => it.Text));
        Assert.Null(part.Filer);
        Assert.Equal(
            CaseRefusals.FilerOnly,
            await Broker.Name(CaseCaller.From(_above), id, new NameFiler(NewId, true))
        );
        Assert.Null(await Broker.Name(CaseCaller.From(_member), id, new NameFiler(NewId, true)));
        Assert.Equal("王小明", (await Get<AgencyParts>().Get(bodies[0])).Parts[0].Filer);
        Assert.Equal(CommonRefusals.NotFound, await SayAsync(await ListAsync("税务"), id, PartAnswer.Yes));
    }

    [Fact]
    public async Task A_no_is_lifted_only_by_a_later_yes_from_the_same_agency()
    {
        var (id, bodies) = await BrokerPermitAsync();
        Assert.Null(await SayAsync(bodies[0], id, PartAnswer.Yes));
        Assert.Null(await SayAsync(bodies[2], id, PartAnswer.Yes));
        Assert.Equal(ServiceRefusals.PartAnswer, await SayAsync(bodies[1], id, PartAnswer.No));
        Assert.Null(await SayAsync(bodies[1], id, PartAnswer.No, "通道太窄"));

        Assert.Equal(ServiceRefusals.PartAnswered, await DropAsync(id, bodies[1]));
        Assert.Null(await Broker.Send(_above, id, new SendParts(NewId, [bodies[1].Agency], "通道已加宽")));
        Assert.Equal(ServiceRefusals.PartAnswered, await DropAsync(id, bodies[1]));
        Assert.Equal(ServiceRefusals.PartRefused, await SayAsync(bodies[1], id, PartAnswer.NotOurs, "找街道"));
        Assert.Equal(ServiceRefusals.PartsDisagree, await DecideAsync(id));

        var call = new EnterPartAnswer(
            NewId,
            bodies[1].Agency,
            PartAnswer.Yes,
            null,
            "杨科长",
            Now.ToUnixTimeMilliseconds()
        );
        Assert.Equal(ServiceRefusals.PartCall, await Broker.Enter(_above, id, call with { Who = " " }));
        Assert.Equal(
            ServiceRefusals.PartCall,
            await Broker.Enter(_above, id, call with { At = Now.AddMinutes(5).ToUnixTimeMilliseconds() })
        );
        Assert.Equal(
            ServiceRefusals.PartCall,
            await Broker.Enter(_above, id, call with { At = Now.AddHours(-1).ToUnixTimeMilliseconds() })
        );
        Assert.Equal(
            ServiceRefusals.PartCall,
            await Broker.Enter(_above, id, call with { At = Now.AddSeconds(-50).ToUnixTimeMilliseconds() })
        );
        Assert.Null(await Broker.Enter(_above, id, call));
        Assert.Contains((await RequestAsync(id)).Entries, static it => it.Text == "消防 杨科长，2026-09-30 09:10");
        Assert.Null(await DecideAsync(id));
    }

    [Fact]
    public async Task An_unanswered_part_is_dropped_with_a_reason_and_not_ours_counts_until_it_is_passed_on()
    {
        var (id, bodies) = await BrokerPermitAsync();
        Assert.Null(await SayAsync(bodies[0], id, PartAnswer.Yes));
        Assert.Null(await SayAsync(bodies[1], id, PartAnswer.NotOurs, "找街道"));
        Assert.Equal(CaseRefusals.Text, await DropAsync(id, bodies[2], ""));
        Assert.Null(await DropAsync(id, bodies[2]));
        Assert.Equal(CaseRefusals.MovedOn, await SayAsync(bodies[2], id, PartAnswer.Yes));
        Assert.Equal(ServiceRefusals.PartsDisagree, await DecideAsync(id));

        var street = await ListAsync("街道");
        Assert.Null(await Broker.Send(_above, id, new SendParts(NewId, [street.Agency], "三层加隔断")));
        Assert.Null(await SayAsync(street, id, PartAnswer.Yes));
        Assert.Null(await DecideAsync(id));
    }

    [Fact]
    public async Task No_other_outcome_can_say_同意_while_a_part_is_not_a_yes()
    {
        var (id, bodies) = await BrokerPermitAsync();
        Assert.Null(await SayAsync(bodies[1], id, PartAnswer.No, "通道太窄"));
        Task<Refusal?> InformAsync(string decision) =>
            Get<CaseService>()
                .Take(
                    CaseCaller.From(_above),
                    id,
                    new TakeCaseStep(
                        NewId,
                        CaseStep.Answer,
                        null,
                        null,
                        null,
                        Written with
                        {
                            Outcome = "informed",
                            Decision = decision,
                        }
                    )
                );

        foreach (var approval in new[] { "同意", "「同 意」", "经研究，原则同意施工", "材料齐全\n予以批准" })
        {
            Assert.Equal(ServiceRefusals.PartsDisagree, await InformAsync(approval));
        }

        Assert.Null(await InformAsync("物业同意，消防不同意。加宽通道，同意后再施工"));
    }

    [Fact]
    public async Task Approval_takes_a_yes_except_for_what_the_organisation_grants_by_itself()
    {
        var (id, bodies) = await BrokerPermitAsync();
        Assert.Null(await DropAsync(id, bodies[0]) ?? await DropAsync(id, bodies[1]) ?? await DropAsync(id, bodies[2]));
        Assert.Equal(ServiceRefusals.PartsDisagree, await DecideAsync(id));
        Assert.Equal(ServiceRefusals.PartsDisagree, await ApproveUnaskedAsync(AgencyKind.Agency));
        Assert.Null(await ApproveUnaskedAsync(AgencyKind.Desk));

        async Task<Refusal?> ApproveUnaskedAsync(AgencyKind kind)
        {
            var filed = IdOf(
                await Get<ServiceRequests>()
                    .File(_member, Asking(await OfferAsync(await ListAsync($"{kind}", kind), "登记")))
            );
            Assert.Null(await StepAsync(_above, filed, CaseStep.Accept, null, null));
            return await DecideAsync(filed);
        }
    }

    [Fact]
    public async Task A_request_has_up_to_16_parts_and_their_answers_at_once_are_all_kept()
    {
        var (id, bodies) = await BrokerPermitAsync();
        var more = new List<string>();
        while (more.Count < 14)
        {
            more.Add(
                IdOf(
                    await Get<AgencyService>()
                        .Add(_above, new AddAgency(NewId, _committee.Id, AgencyKind.Agency, $"部门{more.Count}"))
                )
            );
        }

        Assert.Equal(
            ServiceRefusals.PartAgencies,
            await Broker.Send(_above, id, new SendParts(NewId, [.. more], "请审核"))
        );
        Assert.Equal(CaseRefusals.Taken, await Broker.Send(_inspector, id, new SendParts(NewId, [more[0]], "请审核")));
        Assert.Null(await Broker.Send(_above, id, new SendParts(NewId, [.. more.Skip(1)], "请审核")));
        LinkedContact[] all = [.. bodies, .. more.Skip(1).Select(agency => bodies[0] with { Agency = agency })];
        Assert.All(await Task.WhenAll(all.Select(it => SayAsync(it, id, PartAnswer.Yes))), Assert.Null);
        Assert.Equal(16, (await RequestAsync(id)).Summary.Parts.Count(static it => it.Outcome == Parts.Yes));
    }

    [Fact]
    public async Task A_link_is_personal_and_ends_when_it_is_revoked_or_replaced()
    {
        var (body, agencies, links) = (await ListAsync("物业"), Get<AgencyService>(), Get<AgencyLinks>());
        var (first, second) = (NewId, NewId);
        Assert.Equal(
            AgencyRefusals.Keeper,
            await agencies.Link(_secretary, body.Agency, NewId, body.Id, CaseCaller.SecretOf(first))
        );
        Assert.Null(await agencies.Link(_above, body.Agency, NewId, body.Id, CaseCaller.SecretOf(first)));
        Assert.Equal(body with { LinkedBy = _above.Member }, await links.Find(first));
        Assert.Null((await Get<AgencyDirectory>().For(_member)).Agencies[0].Contacts[0].LinkedAt);

        Assert.Null(await agencies.Link(_above, body.Agency, NewId, body.Id, CaseCaller.SecretOf(second)));
        Assert.Null(await links.Find(first));
        Assert.Null(await agencies.Link(_above, body.Agency, NewId, body.Id, null));
        Assert.Null(await links.Find(second));

        Assert.Null(await agencies.Link(_above, body.Agency, NewId, body.Id, CaseCaller.SecretOf(first)));
        Assert.Null(
            await Confirming.EditAsync(was =>
                agencies.SetContact(
                    _above,
                    body.Agency,
                    new SetAgencyContact(NewId, body.Id, "继任者", "", false, Was: was)
                )
            )
        );
        Assert.Null(await links.Find(first));
    }

    [Fact]
    public async Task A_link_ends_after_a_year_and_the_directory_says_when()
    {
        var (body, code) = (await ListAsync("物业"), NewId);
        Assert.Null(await Get<AgencyService>().Link(_above, body.Agency, NewId, body.Id, CaseCaller.SecretOf(code)));
        var contact = (await Get<AgencyDirectory>().For(_above)).Agencies[0].Contacts[0];
        Assert.Equal(contact.LinkedAt + TimeSpan.FromDays(365), contact.LinkUntil);

        hub.Clock.Advance(TimeSpan.FromDays(364));
        Assert.NotNull(await Get<AgencyLinks>().Find(code));
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Null(await Get<AgencyLinks>().Find(code));
    }

    [Fact]
    public async Task The_counter_files_for_somebody_without_an_account_and_the_code_opens_that_one_case()
    {
        var code = NewId;
        var requested = Asking(await OfferAsync(await ListAsync("公安"), "居住证")) with
        {
            Visitor = new CounterVisitor("陈先生", "13800000000", null) { Secret = CaseCaller.SecretOf(code) },
        };
        Assert.Equal(ServiceRefusals.Counter, (await Get<ServiceRequests>().File(_member, requested)).Refusal);

        var id = IdOf(await Get<ServiceRequests>().File(_above, requested));
        Assert.Equal(id, IdOf(await Get<ServiceRequests>().File(_above, requested with { RequestId = NewId })));
        var (found, by) = (await Get<CaseService>().ByCode(code))!;
        Assert.Equal((id, PartyRole.Owner), (found, (await Get<CaseService>().Open(by, id))!.Me!.Role));
        Assert.True((await Get<CaseService>().Open(CaseCaller.From(_above), id))!.AtDesk);
    }

    [Fact]
    public async Task What_an_organisation_offers_is_ordered_by_the_committee_of_an_attached_unit()
    {
        var service = await OfferAsync(await ListAsync("讲师团", AgencyKind.Unit), "党课");
        Assert.Empty((await Get<AgencyDirectory>().For(_member)).Agencies);
        Assert.Equal(CommonRefusals.NotFound, (await Get<ServiceRequests>().File(_top, Asking(service))).Refusal);
        Assert.Equal(
            ServiceRefusals.Unit,
            (await Get<ServiceRequests>().File(_secretary, Asking(service) with { Unit = _root.Id })).Refusal
        );

        var summary = (
            await RequestAsync(IdOf(await Get<ServiceRequests>().File(_secretary, Asking(service))), _above)
        ).Summary;
        Assert.Equal(("党课 · 人事", "机关"), (summary.Subject, summary.NodeName));
    }

    [Fact]
    public async Task A_withdrawn_request_proposes_no_meeting()
    {
        var service = await OfferAsync(await ListAsync("公安"), "居住证");
        var people = await PeopleAsync([.. Enumerable.Range(0, 5).Select(nth => ($"住户{nth}", _branch, (Role?)null))]);
        var filed = await Task.WhenAll(
            people.Select(async it => IdOf(await Get<ServiceRequests>().File(it, Asking(service))))
        );
        Assert.Single(await Get<Pools>().GetAll(_above));
        await TakeAsync(people[0], filed[0], CaseStep.Withdraw);
        Assert.Empty(await Get<Pools>().GetAll(_above));
    }

    [Fact]
    public async Task Five_different_people_within_30_calendar_days_are_pooled_without_names()
    {
        var (service, pools) = (await OfferAsync(await ListAsync("公安"), "居住证"), Get<Pools>());
        var people = await PeopleAsync([.. Enumerable.Range(0, 5).Select(nth => ($"住户{nth}", _branch, (Role?)null))]);
        await AskAsync(_member);
        MoveTo(10, 1);
        await AskAsync(people[0]);
        MoveTo(10, 30, 23, 59);
        await AskAsync(people[1], people[1], people[2], people[3]);
        Assert.Empty(await pools.GetAll(_above));
        Assert.Null(await AskedByAsync());

        await AskAsync(people[4]);
        Assert.Equal([new Pool(service, "居住证", "公安", _committee.Id, 5)], await pools.GetAll(_above));
        Assert.Equal("公安", Assert.Single(await ((IWorklistSource)pools).GetWorkItems(_above, Now, default)).Title);
        Assert.Equal(5, await AskedByAsync());
        Assert.Equal(CommonRefusals.NotFound, await pools.Settle(_secretary, service, NewId));
        Assert.Null(await pools.Settle(_above, service, NewId));
        Assert.Empty(await pools.GetAll(_above));
        MoveTo(10, 31, 0, 0);
        Assert.Null(await AskedByAsync());

        Task AskAsync(params Actor[] some) =>
            Task.WhenAll(some.Select(async it => IdOf(await Get<ServiceRequests>().File(it, Asking(service)))));
        async Task<int?> AskedByAsync() => (await Get<AgencyDirectory>().For(_member)).Agencies[0].Services[0].AskedBy;
    }

    private static FileServiceRequest Asking(string? service) =>
        new(NewId, service, "其他", "想在三层加隔断", false, null, null, null);

    private async Task<LinkedContact> ListAsync(string name, AgencyKind kind = AgencyKind.Agency)
    {
        var id = IdOf(await Get<AgencyService>().Add(_above, new AddAgency(NewId, _committee.Id, kind, name)));
        Assert.Null(
            await Get<AgencyService>()
                .SetContact(_above, id, new SetAgencyContact(NewId, null, "杨科长", "010-5555", false))
        );
        return new LinkedContact(
            (await Get<AgencyDirectory>().For(_above)).Agencies.Single(it => it.Id == id).Contacts[0].Id,
            "杨科长",
            id,
            name,
            _committee.Id
        );
    }

    private async Task<string> OfferAsync(LinkedContact body, string name, params string[] partners)
    {
        Assert.Null(
            await Get<AgencyService>()
                .SetService(
                    _above,
                    body.Agency,
                    new SetAgencyService(NewId, null, name, ["租赁合同", "图纸"], 3, partners, false)
                )
        );
        return (await Get<AgencyDirectory>().For(_above)).Agencies.Single(it => it.Id == body.Agency).Services[0].Id;
    }

    /// <summary>
    /// The member asks for the permit, and the broker sends it to the agencies that the service names.
    /// </summary>
    private async Task<(string Id, LinkedContact[] Bodies)> BrokerPermitAsync()
    {
        LinkedContact[] bodies = [await ListAsync("物业"), await ListAsync("消防"), await ListAsync("管理部门")];
        var id = IdOf(
            await Get<ServiceRequests>()
                .File(_member, Asking(await OfferAsync(bodies[2], "装修许可", bodies[0].Agency, bodies[1].Agency)))
        );
        Assert.Null(
            await Broker.Send(
                _above,
                id,
                new SendParts(NewId, (await Broker.Read(CaseCaller.From(_above), id))!.Broker!.Usual, "三层加隔断")
            )
        );
        return (id, bodies);
    }

    private Task<Refusal?> SayAsync(LinkedContact body, string id, PartAnswer? answer, string? text = null) =>
        Get<AgencyParts>().Answer(body, new AnswerPart(NewId, id, text, answer));

    private Task<Refusal?> DropAsync(string id, LinkedContact body, string reason = "联系不上") =>
        Broker.Drop(_above, id, new DropPart(NewId, body.Agency, reason));

    private Task<Refusal?> DecideAsync(string id) => StepAsync(_above, id, CaseStep.Answer, null, null);

    /// <summary>With the hub's own kinds.</summary>
    private Task<Refusal?> StepAsync(Actor actor, string id, CaseStep step, string? text, string? readers) =>
        Get<CaseService>()
            .Take(
                CaseCaller.From(actor),
                id,
                new TakeCaseStep(NewId, step, text, readers, null, Written with { Outcome = ServiceKind.Approved })
            );

    private async Task<CaseView> RequestAsync(string id, Actor? actor = null) =>
        CaseView.From((await Get<CaseService>().Open(CaseCaller.From(actor ?? _member), id))!);
}

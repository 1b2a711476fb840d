using System.Security.Cryptography;
using System.Text;
using Grains.Tests.Organisation;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Supervision;

public abstract partial class ContactSuite
{
    private static readonly AttestationCheck NotValid = new(AttestationState.Invalid);

    private AttestationService Attestations => Get<AttestationService>();

    private AttestationQueries Attested => Get<AttestationQueries>();

    [Fact]
    public async Task An_attestation_needs_both_consents_is_signed_and_lasts_at_most_90_days()
    {
        var ask = new RequestAttestation(Request, _link, null, "杭州银行", "流动资金贷款", 91);
        Assert.Equal(AttestationRefusals.Fields, await Attestations.Request(ask));
        Assert.Null(await Attestations.Request(ask with { Days = 90 }));
        var waiting = await AttestationAsync();
        Assert.Equal((AttestationState.Waiting, null), (waiting.State, waiting.Link));
        Assert.Single(await DeskAsync<AttestationQueries>(_secretary));
        Assert.Empty(await DeskAsync<AttestationQueries>(Committee));
        Assert.Equal(
            AttestationRefusals.Answered,
            await Attestations.Consent(null, waiting.Id, new AttestationStep(Request, _link))
        );
        Assert.Equal(
            AttestationRefusals.Secretary,
            await Attestations.Consent(Committee, waiting.Id, new AttestationStep(Request, null))
        );
        Assert.Equal(
            CommonRefusals.NotFound,
            await Attestations.Consent(_stranger, waiting.Id, new AttestationStep(Request, null))
        );
        Assert.Null(await Attestations.Consent(_secretary, waiting.Id, new AttestationStep(Request, null)));
        Assert.Empty(await DeskAsync<AttestationQueries>(_secretary));

        var link = new ByLink((await AttestationAsync()).Link);
        Assert.Equal(128, System.Buffers.Text.Base64Url.DecodeFromChars(link.Link).Length * 8);
        Assert.Null(Assert.Single(await Attested.GetAll(Committee, null, 0)).Link);
        var check = await Attested.Check(link);
        Assert.Equal(
            ("杭州银行", "青桐党支部", "青桐数据", false, null),
            check.Statement is { Facts: var facts } said
                ? (said.Bank, facts.Organisation, facts.Enterprise, facts.Effective, facts.Stars)
                : default
        );
        Assert.DoesNotMatch("林书记|周经理|\\b137\\b,", check.Signed);
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(check.PublicKey!), out _);
        Assert.True(
            key.VerifyData(
                Encoding.UTF8.GetBytes(check.Signed!),
                Convert.FromBase64String(check.Signature!),
                HashAlgorithmName.SHA256
            )
        );

        hub.Clock.Advance(TimeSpan.FromDays(90) - TimeSpan.FromMinutes(5));
        Assert.Equal(AttestationState.Valid, (await Attested.Check(link)).State);
        hub.Clock.Advance(TimeSpan.FromMinutes(5));
        Assert.Equal(new AttestationCheck(AttestationState.Expired), await Attested.Check(link));
    }

    [Fact]
    public async Task An_attestation_states_last_quarters_coverage_and_the_stars_as_they_were_when_it_was_issued()
    {
        // Away from the end of a quarter, whenever this runs.
        var quarter = Period.From(Cycle.Quarter, Today);
        hub.Clock.Advance(quarter.Ends(Get<HubCalendar>()).AddDays(1) - hub.Clock.GetUtcNow());
        var opened = quarter.Begins(Get<HubCalendar>()).AddDays(5);
        Task Stars(int version, int stars) =>
            hub.Database.Execute(
                $"insert into star (node, version, stars, period, set_by, at) values ({_branch.Id}, {version}, {stars}, '2026-H1', {_head.Member}, 0)"
            );
        await Stars(1, 4);
        await hub.Database.Execute(
            $"""
            insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties, expected, present, tallied)
            values ({Ids.New("g-")}, {_branch.Id}, {_branch.Id}, 'ThemeDay', {opened}, {opened}, 1, 1, '', 9, 9, 1)
            """
        );

        var link = new ByLink((await IssueAsync()).Link);
        await Stars(2, 5);
        var facts = (await Attested.Check(link)).Statement!.Facts;
        Assert.Equal((quarter.Id, true, false, 4), (facts.Quarter, facts.Effective, facts.WithDues, facts.Stars));
    }

    [Theory]
    [InlineData(AttestationParty.Contact)]
    [InlineData(AttestationParty.Secretary)]
    public async Task After_an_attestation_is_revoked_the_next_scan_says_not_valid(AttestationParty party)
    {
        var issued = await IssueAsync();
        var neighbour = await LinkAsync(await EnterpriseAsync(_branch, UnitCover.Own));
        Assert.Equal(
            CommonRefusals.NotFound,
            await Attestations.Revoke(null, issued.Id, new AttestationStep(Request, neighbour))
        );
        Assert.Equal(AttestationState.Valid, (await Attested.Check(new ByLink(issued.Link))).State);

        Assert.Null(
            await Attestations.Revoke(
                party == AttestationParty.Contact ? null : _secretary,
                issued.Id,
                new AttestationStep(Request, _link)
            )
        );
        Assert.Equal(NotValid, await Attested.Check(new ByLink(issued.Link)));
        Assert.Equal(NotValid, await Attested.Check(new ByLink(Ids.New(""))));
        Assert.Equal(party, (await AttestationAsync()).RevokedBy);
        Assert.Equal(
            party == AttestationParty.Contact ? [ContactNews.AttestationRevoked] : [],
            await NewsAsync(_secretary)
        );
    }

    [Fact]
    public async Task An_attestation_is_not_valid_if_its_text_was_changed_or_its_enterprise_has_ended()
    {
        var forged = await IssueAsync();
        await hub.Database.Execute(
            $"update attestation set statement = replace(statement, '\"effective\":false', '\"effective\":true') where id = {forged.Id}"
        );
        Assert.Equal(NotValid, await Attested.Check(new ByLink(forged.Link)));

        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var issued = await IssueAsync();
        Assert.Null((await _tree.DoAsync(new Asked(_enterprise, new EndEnterprise(Request, null, null)))).Refusal);
        Assert.Equal(NotValid, await Attested.Check(new ByLink(issued.Link)));
    }

    [Fact]
    public async Task A_consent_ends_with_the_link_of_whoever_gave_it_and_without_a_secretary_the_deputy_consents()
    {
        Assert.Null(await Attestations.Request(new RequestAttestation(Request, _link, null, "杭州银行", "授信", 30)));
        var (id, deputy) = ((await AttestationAsync()).Id, await PersonAsync(_branch, "副书记", Role.Deputy));
        await RevokeLinkAsync();
        _link = await LinkAsync(_enterprise, "新来的");
        Assert.Equal(
            AttestationRefusals.Secretary,
            await Attestations.Consent(deputy, id, new AttestationStep(Request, null))
        );
        Assert.Null(
            await Get<OfficeService>()
                .End(_secretary, _branch.Id, new EndOffice(Request, _secretary.Member, Role.Secretary, null))
        );
        Assert.Null(await Attestations.Consent(deputy, id, new AttestationStep(Request, null)));
        Assert.Equal([AttestationParty.Contact], (await AttestationAsync()).Missing);
        Assert.Null(await Attestations.Consent(null, id, new AttestationStep(Request, _link)));
        Assert.Equal(AttestationState.Valid, (await AttestationAsync()).State);
    }

    private async Task<AttestationLine> AttestationAsync() => (await Attested.GetAll(await ContactAsync()))[0];

    private async Task<AttestationLine> IssueAsync()
    {
        Assert.Null(
            await Attestations.Request(
                _secretary,
                new RequestAttestation(Request, null, _enterprise, "杭州银行", "授信", 30)
            )
        );
        Assert.Null(
            await Attestations.Consent(null, (await AttestationAsync()).Id, new AttestationStep(Request, _link))
        );
        return await AttestationAsync();
    }
}

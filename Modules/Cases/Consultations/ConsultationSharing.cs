namespace Modules.Cases;

/// <summary>The member agrees that an officer of the desk reads the whole thread.</summary>
public sealed record ShareConsultation(string? RequestId, string? Officer);

/// <summary>Lets officers into a consultation that began without them.</summary>
public sealed class ConsultationSharing(CommandRunner commands, ConsultationQueries consultations) : IFeature
{
    public Task<Refusal?> Share(Actor by, string id, ShareConsultation asked) =>
        commands.Run(by.Member, asked.RequestId, $"share {id} {asked.Officer}", async now =>
        {
            if (await consultations.Open(by, id, default) is not { } it)
            {
                return Rulebook.NotFound;
            }

            if (it.Member != by.Member)
            {
                return ConsultationRefusals.MemberOnly;
            }

            var desk = await consultations.Officers(it.Node, now);
            if (asked.Officer == by.Member || !desk.Any(officer => officer.Member == asked.Officer))
            {
                return ConsultationRefusals.Reader;
            }

            return new Changes()
                .Audit(ConsultationActions.Share, id, asked.Officer!)
                .TellDesk(it.Node)
                .Must(
                    $"""
                    insert into thread_reader (thread, member, at) values ({id}, {asked.Officer}, {now})
                    on conflict (thread, member) do update set at = excluded.at
                    """
                );
        });
}

namespace Modules.Cases;

/// <summary>The member agrees that an officer of the desk reads the whole thread.</summary>
internal sealed record ShareConsultation(string? RequestId, string? Officer);

/// <summary>Lets officers into a consultation that began without them.</summary>
internal sealed class ConsultationSharing(CommandRunner commands, ConsultationQueries consultations) : IFeature
{
    public Task<Refusal?> Share(Actor actor, string id, ShareConsultation request) =>
        commands.Run(actor.Member, request.RequestId, $"share {id} {request.Officer}", async now =>
        {
            if (await consultations.Open(actor, id, default) is not { } it)
            {
                return CommonRefusals.NotFound;
            }

            if (it.Member != actor.Member)
            {
                return ConsultationRefusals.MemberOnly;
            }

            var desk = await consultations.Officers(it.Node, now);
            if (request.Officer == actor.Member || !desk.Any(officer => officer.Member == request.Officer))
            {
                return ConsultationRefusals.Reader;
            }

            return new Changes()
                .Audit(ConsultationActions.Share, id, request.Officer!)
                .NotifyWorklist(it.Node)
                .Must(
                    $"""
                    insert into thread_reader (thread, member, at) values ({id}, {request.Officer}, {now})
                    on conflict (thread, member) do update set at = excluded.at
                    """
                );
        });
}

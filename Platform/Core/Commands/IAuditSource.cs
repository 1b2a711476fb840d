namespace Platform.Core;

/// <summary>
/// Lets a feature supply names and details for its entries in the audit log. Each property or method returns SQL that
/// the audit's queries embed, or null. The SQL refers to the audit entry as <c>a</c>, and must find nothing for the
/// entries of other features.
/// </summary>
public interface IAuditSource
{
    /// <summary>Selects the name that officers see for an actor who is not a member.</summary>
    Sql? ActorName => null;

    /// <summary>Like <see cref="ActorName"/>, but the name that is shown to the member whose data was viewed.</summary>
    Sql? ActorNameShownToSubject => null;

    /// <summary>Selects the name of what the entry is about.</summary>
    Sql? SubjectName => null;

    /// <summary>
    /// A condition that is true if the entry records the viewing of a list that contained this member.
    /// </summary>
    Sql? Listed(string member) => null;
}

using Platform.Storage;

namespace Platform.Core;

/// <summary>Explains a feature's audit entries. Each query is about the entry <c>a</c>, and finds nothing for others'.</summary>
public interface IAuditSource
{
    /// <summary>Selects the name of an actor who is no member, for officers.</summary>
    Sql? ActorName => null;

    /// <summary>The same, for the member whose data was looked at.</summary>
    Sql? ViewerName => null;

    Sql? SubjectName => null;

    /// <summary>A condition: the member was on the list that was looked at.</summary>
    Sql? Listed(string member) => null;
}

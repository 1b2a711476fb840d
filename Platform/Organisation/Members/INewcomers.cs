namespace Platform.Organisation;

/// <summary>Members who came from another installation.</summary>
public interface INewcomers
{
    /// <summary>The number that the member got here in place of their own; null if they kept it.</summary>
    Task<string?> NewNumber(string member);
}

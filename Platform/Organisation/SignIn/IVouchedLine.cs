namespace Platform.Organisation;

/// <summary>Has those for whom a provider vouches sign in by turns. After a summons they come by the thousand.</summary>
public interface IVouchedLine
{
    /// <param name="place">The path that the member is on the way to.</param>
    Task<SignInOutcome> InTurnAsync(HttpContext context, string member, string place, Func<Task<SignInOutcome>> signIn);
}

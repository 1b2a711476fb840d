namespace Platform.Http;

/// <summary>
/// Routes of a feature, below <c>/api</c>. The hub finds them by this mark. <c>[Tags]</c> on the class names their
/// heading in the API document; generated clients are named after it, so it never changes.
/// </summary>
public interface IRoutes
{
    void Map(IEndpointRouteBuilder api);
}
